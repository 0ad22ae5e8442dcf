/** The whole narration, the charts' last values and the results. Each render reads every event, so only a paused run mounts this view. */

import { narrate } from "#analysis/narration/narrate.ts";
import { readResults } from "#analysis/run/results.ts";
import type { Run } from "#analysis/run/run.ts";
import type { RunFacts } from "#analysis/run/run-facts.ts";
import type { LiveView } from "../live-view.ts";
import { namesOf } from "./names.ts";

function readFacts(run: Run): RunFacts {
  const { domain, samples, world } = run;
  const { nameOf } = namesOf(run);
  const { id, messages } = world.scenario;
  const lines = Object.entries(samples.at(-1)?.charts ?? {}).flatMap(([chart, values]) =>
    Object.entries(values).map(([line, value]) => [`${chart}/${line}`, value]),
  );
  return {
    scenario: id,
    nowUs: world.nowUs,
    story: domain.withArchive().flatMap((event) => narrate(event, nameOf, "operator", messages)?.text ?? []),
    isStoryCut: domain.since(0).length < domain.count,
    charts: Object.fromEntries(lines),
    results: readResults(world),
  };
}

export function createFactsView(): LiveView<"facts"> {
  return { name: "facts", render: readFacts };
}
