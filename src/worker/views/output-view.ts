/** What a run's Elixir code or a user's own agents have printed up to the moment shown, and how their service does. It needs no Elixir. */

import { formatCount, formatNumber } from "#analysis/figures/numbers.ts";
import { eventsOfNames } from "#analysis/run/event-index.ts";
import { resultsIn } from "#analysis/run/results.ts";
import type { Run } from "#analysis/run/run.ts";
import type { DomainEvent } from "#beam/world/domain-log.ts";
import { readPrinted } from "#mabeam/platform/index.ts";
import type { AssignsByView } from "../assigns/views.ts";
import type { LiveView } from "../live-view.ts";

/** As in elixir/runtime/output.ts, which cannot be imported without the runtime. */
const OUTPUT_EVENT = "elixir.output";
const CHARACTERS_MAX = 20_000;
const SERVICE_RESULTS_MAX = 4;
const TEAM_RESULT = /^(agents|team|results)\//;

/** Its data is a device and a binary, which has a character for each byte. Colours, such as those of `dbg`, are dropped. */
function textOf({ data }: DomainEvent<typeof OUTPUT_EVENT>): string {
  const [, { bytes }] = data;
  const newest = Uint8Array.from(bytes.slice(-CHARACTERS_MAX), (byte) => byte.charCodeAt(0));
  return new TextDecoder().decode(newest).replace(/\p{Cc}(?<!\s)\[[\d;]*m/gu, "");
}

/** In a cluster each line begins with its node. */
export function readOutput({ domain, world: { nodes } }: Run): string {
  const events = eventsOfNames(domain, OUTPUT_EVENT);
  const lines: { readonly node: number; text: string }[] = [];
  let characters = 0;
  for (const event of events.reverse()) {
    if (characters > CHARACTERS_MAX) break;
    const text = textOf(event);
    characters += text.length;
    const later = lines.at(-1);
    // `IO.write` leaves its line open.
    if (later?.node === event.node) later.text = text + later.text;
    else lines.push({ node: event.node, text });
  }
  const shown = lines.reverse().map(({ node, text }) => {
    const whole = text.replace(/\n$/, "");
    return nodes.length === 1
      ? whole
      : whole.replace(/\n+/g, "\n").trim().replace(/^/gm, `${nodes[node]?.name}: `);
  });
  return (characters > CHARACTERS_MAX ? "…\n" : "") + shown.join("\n");
}

function listServiceResults({ world, samples }: Run): AssignsByView["output"]["serviceResults"] {
  const sample = samples.at(-1);
  if (sample === undefined || !world.scenario.hasTeamBesideService) return [];
  return resultsIn(world, sample)
    .filter(({ id }) => !TEAM_RESULT.test(id))
    .slice(0, SERVICE_RESULTS_MAX)
    .map(({ title, kind, unit, value }) => ({
      title,
      text: kind === "total" && Number.isInteger(value) ? formatCount(value) : formatNumber(value, unit),
    }));
}

export function createOutputView(): LiveView<"output"> {
  // The newest event itself is compared, because another branch may have as many events.
  let last: { readonly newest: DomainEvent | undefined; readonly text: string } = {
    newest: undefined,
    text: "",
  };
  return {
    name: "output",
    render(run) {
      const [newest] = run.domain.since(run.domain.count - 1);
      if (newest !== last.newest) last = { newest, text: readOutput(run) };
      return {
        text: last.text || readPrinted(run.world.nodes).join("\n"),
        serviceResults: listServiceResults(run),
      };
    },
  };
}
