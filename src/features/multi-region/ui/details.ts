/** Below the map: what this placement and others measure, the on-demand agents, and the tables of latencies and prices. */

import { pluralize } from "../../../engine/base/index.ts";
import type { Parameters } from "../../../host/protocol.ts";
import type { PageProps } from "../../../web/page.ts";
import type { Field } from "../../../web/parts/form-fields.ts";
import type { Sections } from "../../../web/parts/panel-types.ts";
import type { Stat } from "../../../web/parts/stat-cards.tsx";
import { useSession } from "../../../web/shell/session-context.tsx";
import { useRun } from "../../../web/state/hooks.ts";
import { reopenWith } from "../../../web/state/reopen-with.ts";
import { formatDuration } from "../../../web/widgets/format.ts";
import { readLayout } from "../layout.ts";
import { compact, LATENCY_COLUMNS, PRICE_COLUMNS, rowsOf } from "../tables.ts";
import type { RegionsData } from "../view/regions-view.ts";
import { formatAvailability, formatCost } from "./format.ts";
import { usePlacements } from "./use-placements.ts";

const FIELDS: readonly Field[] = [
  { type: "text", name: "placement", label: "Zones of n1, n2, … (a shorter list repeats)", lines: 1 },
  { type: "text", name: "clientRegion", label: "Region of the client", lines: 1 },
  { type: "text", name: "latency", label: `Latency: ${LATENCY_COLUMNS}`, lines: 8 },
  { type: "text", name: "prices", label: `Prices in $: ${PRICE_COLUMNS}`, lines: 8 },
];

function asLines(text: string): string {
  return rowsOf(text)
    .map((cells) => cells.join(" "))
    .join("\n");
}

export function useDetails(data: RegionsData, { act }: PageProps<"regions">): Sections {
  const session = useSession();
  const parameters = useRun((run) => run.parameters) ?? {};
  const placements = usePlacements(data, parameters);
  const apply = (_all: unknown, changed: Parameters): string | undefined => {
    const layout = readLayout({ ...parameters, ...changed });
    if (!layout.ok) return layout.error;
    const changes = Object.entries(changed).map(([name, text]) => [name, compact(String(text))]);
    return void reopenWith(session, Object.fromEntries(changes));
  };
  const { served, queued, coldStarts, coldP50Us, warmP50Us, billedUs } = data.onDemand;
  const invoke = (): void => act({ kind: "request_on_demand_tasks", target: "network", count: 3 });
  return {
    "Latency, availability and cost": () => [
      { title: "This placement", stats: listStats(data) },
      placements,
      {
        title: "On-demand agents",
        hint: "They start for a request, stop when idle, and are billed only while they run",
        controls: [{ label: "Invoke 3 tasks", onPress: invoke }],
        facts: {
          rows: [
            ["Tasks served", `${served} (${queued} queued)`],
            ["Cold response, p50", `${formatDuration(coldP50Us)} (${pluralize(coldStarts, "cold start")})`],
            ["Warm response, p50", formatDuration(warmP50Us)],
            ["Billed time", formatDuration(billedUs)],
          ],
        },
      },
    ],
    "Latency and price tables (made-up examples)": () => [
      {
        title: "Placement and tables",
        hint: "Enter your own, or paste them from a spreadsheet",
        form: {
          fields: FIELDS,
          values: Object.fromEntries(FIELDS.map(({ name }) => [name, asLines(String(parameters[name]))])),
          submitLabel: "Apply and restart",
          onSubmit: apply,
        },
      },
    ],
  };
}

function listStats(data: RegionsData): readonly Stat[] {
  const { costPerHour: cost, client, acknowledged, failed } = data;
  const details = {
    writing: `${acknowledged} of ${pluralize(acknowledged + failed, "write")} within 1 s`,
    failing: "writes are timing out",
    down: "the client is down",
  };
  return [
    {
      label: "Commit latency so far, p50",
      value: formatDuration(data.commitP50Us),
      detail: `p99 ${formatDuration(data.commitP99Us)}`,
    },
    {
      label: "Availability",
      value: formatAvailability(data.availability),
      detail: details[client],
      hint: "The client runs outside every zone, and writes five times a second",
      tone: client === "writing" ? undefined : "bad",
    },
    {
      label: "Cost per hour",
      value: formatCost(cost.total),
      detail: `nodes ${formatCost(cost.nodes)}, transfer ${formatCost(cost.transfer)}, on-demand agents ${formatCost(cost.onDemand)}`,
    },
  ];
}
