/** The Regions page: the map, and below it the measurements, the comparison of placements and the tables. */

import { type ReactNode, useState } from "react";
import { useStore } from "zustand";
import { pluralize } from "#beam/base/index.ts";
import type { InputRecord } from "#beam/world/input.ts";
import type { PageProps } from "#dashboard/page.ts";
import type { Field } from "#dashboard/parts/form-fields.ts";
import { Page } from "#dashboard/parts/page.tsx";
import { type CardPanel, defineTable, formatCell, type Sections } from "#dashboard/parts/panel-types.ts";
import { PanelSections } from "#dashboard/parts/panels.tsx";
import type { TopicInput, TopicParts } from "#dashboard/parts/picture/contract.ts";
import { PageTopic } from "#dashboard/parts/picture/page-topic.tsx";
import type { Stat } from "#dashboard/parts/stat-cards.tsx";
import { formatDuration } from "#dashboard/parts/widgets/format.ts";
import { useRun } from "#dashboard/state/hooks.ts";
import { createJobBatch } from "#dashboard/state/job-batch.ts";
import { reopenWith } from "#dashboard/state/reopen-with.ts";
import { useSession } from "#dashboard/state/session-context.tsx";
import type { Parameters } from "#worker/protocol.ts";
import type { MultiRegionParameters } from "../feature.ts";
import type { PlacementJob } from "../jobs.ts";
import { type Placement, readLayout } from "../layout.ts";
import { manifest } from "../manifest.ts";
import { LEVELS, placeName } from "../model/names.ts";
import type { Figures } from "../readings.ts";
import { compact, LATENCY_COLUMNS, PRICE_COLUMNS, rowsOf } from "../tables.ts";
import type { RegionsData } from "../view/regions-view.ts";
import { formatAvailability, formatCost } from "./format.ts";
import { type Domain, domainsIn, outagesIn, outcomeOf, toggleLabel } from "./regions.ts";
import { RegionsPicture } from "./regions-picture.tsx";
import "./regions-page.css";

export function topicOf({
  assigns: { data },
  act,
  playing,
  drawTimeUs,
}: TopicInput<"regions">): TopicParts | null {
  if (data === null) return null;
  const toggle = ({ level, name, isDown }: Domain): void =>
    act({ kind: isDown ? "end_outage" : "begin_outage", target: "network", level, name });
  const next = (outagesIn(data.nodes)[0] ?? domainsIn(data.nodes, "region")[0]) as Domain;
  return {
    outcome: outcomeOf(data),
    action: { label: toggleLabel(next), onPress: () => toggle(next) },
    picture: <RegionsPicture {...{ data, toggle, playing, drawTimeUs }} />,
  };
}

export function PageComponent(page: PageProps<"regions">): ReactNode {
  const { data } = page.assigns;
  return <Page label="Regions">{data && <Regions {...{ data, page }} />}</Page>;
}

function Regions({
  data,
  page,
}: {
  readonly data: RegionsData;
  readonly page: PageProps<"regions">;
}): ReactNode {
  return (
    <>
      <PageTopic of={topicOf} page={page} />
      <PanelSections of={useDetails(data, page)} />
    </>
  );
}

// Below the map: what this placement and others measure, the on-demand agents, and the tables of latencies and prices.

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

function useDetails(data: RegionsData, { act }: PageProps<"regions">): Sections {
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

// The table that compares placements, each run on the same seed and the same faults.

const [OUTAGE_US, RESTORED_US, RUN_US] = [8_000_000, 14_000_000, 20_000_000];

const batch = createJobBatch<Figures>();

/** A result depends only on its job, so it is kept by that for as long as the page lives. */
function keyOf(job: PlacementJob): string {
  return JSON.stringify(job);
}

function compare(jobs: readonly PlacementJob[]): Promise<void> {
  const { id } = manifest;
  return batch.start(
    jobs.map((job) => ({
      key: keyOf(job),
      title: "A run",
      order: { feature: id, scenario: job.scenario, parameters: job.parameters, job },
    })),
  );
}

type Row = Placement & { readonly job: PlacementJob; readonly figures: Figures | undefined };

function faultChoices({ nodes: [first], inputs }: RegionsData): ReadonlyMap<string, readonly InputRecord[]> {
  const outages = LEVELS.map((level) => {
    const domain = { target: "network", level, name: first?.[level] ?? "" };
    const records: readonly InputRecord[] = [
      { atUs: OUTAGE_US, action: { ...domain, kind: "begin_outage" } },
      { atUs: RESTORED_US, action: { ...domain, kind: "end_outage" } },
    ];
    return [`Outage of ${level} ${placeName(domain.name)}, 6 s`, records] as const;
  });
  return new Map([...outages, ["No faults", []], ["The actions of this run", inputs]]);
}

function usePlacements(data: RegionsData, parameters: MultiRegionParameters): CardPanel {
  const session = useSession();
  const seed = useRun((run) => run.seed) ?? 0;
  const { results, isRunning, problem } = useStore(batch.store);
  const [choice, setChoice] = useState(0);
  const faults = faultChoices(data);
  const inputs = [...faults.values()][choice] ?? [];
  const untilUs = Math.max(RUN_US, (inputs.at(-1)?.atUs ?? 0) + RUN_US - RESTORED_US);
  const own = { title: "This run", zones: compact(String(parameters.placement)) };
  const isListed = data.placements.some(({ zones }) => zones === own.zones);
  const rows = [...data.placements, ...(isListed ? [] : [own])].map((placement): Row => {
    const job = {
      scenario: data.scenario,
      seed,
      parameters: { ...parameters, placement: placement.zones },
      inputs,
      untilUs,
    };
    return { ...placement, job, figures: results[keyOf(job)] };
  });
  const missing = rows.filter(({ figures }) => figures === undefined).map(({ job }) => job);
  return {
    title: "Compare placements",
    hint: `Seed ${seed}, ${formatDuration(untilUs)} each, with this run's data. Select a row to run it live.`,
    controls: [
      {
        label: "Faults",
        value: String(choice),
        options: [...faults.keys()].map((title, index) => [String(index), title]),
        onChange: (index: string) => setChoice(Number(index)),
      },
      {
        label: isRunning ? "Cancel" : "Measure",
        onPress: () => (isRunning ? batch.stop() : void compare(missing)),
      },
    ],
    status: {
      text: problem ?? `${rows.length - missing.length} of ${rows.length} measured`,
      isBad: problem !== null,
    },
    table: defineTable({
      rows,
      id: (row) => row.zones,
      selected: own.zones,
      onSelect: ({ zones }) => zones !== own.zones && void reopenWith(session, { placement: zones }),
      columns: {
        Placement: (row) => row.title,
        Zones: (row) => row.zones.split("/").map(placeName).join(", "),
        "Commit p50": ({ figures }) => formatCell(figures?.commitP50Us, formatDuration),
        "Commit p99": ({ figures }) => formatCell(figures?.commitP99Us, formatDuration),
        Availability: ({ figures }) => formatCell(figures?.availability, formatAvailability),
        "Cost per hour": ({ figures }) => formatCell(figures?.costPerHour.total, formatCost),
      },
      empty: "There is no placement.",
    }),
  };
}
