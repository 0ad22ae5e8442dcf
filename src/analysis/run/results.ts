/** The results that a run offers: its scenario's own, and then the lines of its charts. They need no samples, so a lean run has them. */

import { SECOND_US } from "../../engine/base/index.ts";
import { labelOf } from "../../engine/world/messages.ts";
import type { RunResult } from "../../engine/world/run-result.ts";
import type { ScenarioChart } from "../../engine/world/scenario.ts";
import type { World } from "../../engine/world/world.ts";
import type { Sample } from "./samples.ts";

const PER_SECOND = / ?per s$/;

/** As they stand at this moment, the most important first. */
export function readResults(world: World): readonly RunResult[] {
  const charts = Object.fromEntries(
    (world.scenario.charts ?? []).map(({ id, read }) => [id, read(world.nodes)]),
  );
  return resultsIn(world, { atUs: world.nowUs, charts, results: world.scenario.results?.(world) ?? [] });
}

/** As they stood at a whole second. */
export function resultsIn(
  world: World,
  { atUs, charts, results = [] }: Pick<Sample, "atUs" | "charts" | "results">,
): readonly RunResult[] {
  const lines = (world.scenario.charts ?? []).flatMap((chart) =>
    chart.hasNoResults ? [] : chartResults(world, chart, charts[chart.id] ?? {}, atUs),
  );
  return [...results, ...lines].map((one) => (Number.isFinite(one.value) ? one : { ...one, value: null }));
}

function chartResults(
  { scenario }: World,
  { id, title, unit, kind, better, limits = [] }: ScenarioChart,
  lines: Readonly<Record<string, number>>,
  atUs: number,
): readonly RunResult[] {
  // A count whose slope has a unit of its own, such as a load in %, has no meaningful total.
  const isMean = kind === "count" && !PER_SECOND.test(unit);
  return Object.entries(lines)
    .filter(([line]) => !limits.includes(line))
    .map(([line, value]) => {
      const label = labelOf(line, scenario.messages);
      const isPlain = line === "total" || title.toLowerCase().includes(label.toLowerCase());
      return {
        id: `${id}/${line}`,
        title: isPlain && Object.keys(lines).length === 1 ? title : `${title}: ${label}`,
        unit: kind === "count" ? unit.replace(PER_SECOND, "") : unit,
        kind: kind === "level" ? "final" : isMean ? "mean" : "total",
        ...(better && { better }),
        value: isMean ? (value * SECOND_US) / atUs : value,
      };
    });
}
