/** Placements side by side, each run on the same seed and the same faults. */

import { type ReactNode, useState } from "react";
import { useStore } from "zustand";
import type { InputRecord } from "../../../engine/world/input.ts";
import { Card } from "../../../web/parts/page.tsx";
import { type Column, Table } from "../../../web/parts/table.tsx";
import { useSession } from "../../../web/shell/session-context.tsx";
import { useRun } from "../../../web/state/hooks.ts";
import { createJobBatch } from "../../../web/state/job-batch.ts";
import { reopenWith } from "../../../web/state/reopen-with.ts";
import { Button } from "../../../web/widgets/button.tsx";
import { formatDuration } from "../../../web/widgets/format.ts";
import type { MultiRegionParameters } from "../feature.ts";
import type { PlacementJob } from "../jobs.ts";
import type { Placement } from "../layout.ts";
import { manifest } from "../manifest.ts";
import { LEVELS, placeName } from "../model/names.ts";
import type { Figures } from "../readings.ts";
import { compact } from "../tables.ts";
import type { RegionsData } from "../view/regions-view.ts";
import { formatAvailability, formatCost } from "./format.ts";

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

function measured(
  title: string,
  pick: (figures: Figures) => number | null,
  format: (value: number) => string,
) {
  const value = ({ figures }: Row): number | null => (figures === undefined ? null : pick(figures));
  const render = (row: Row): string => (value(row) === null ? "–" : format(value(row) as number));
  return { title, value, render, numeric: true, widthPx: 130 };
}

const COLUMNS: readonly Column<Row>[] = [
  { title: "Placement", value: (row) => row.title, widthPx: 130 },
  { title: "Zones", value: (row) => row.zones.split("/").map(placeName).join(", ") },
  measured("Commit p50", (figures) => figures.commitP50Us, formatDuration),
  measured("Commit p99", (figures) => figures.commitP99Us, formatDuration),
  measured("Availability", (figures) => figures.availability, formatAvailability),
  measured("Cost per hour", (figures) => figures.costPerHour.total, formatCost),
];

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

export function ComparisonCard({
  data,
  parameters,
}: {
  readonly data: RegionsData;
  readonly parameters: MultiRegionParameters;
}): ReactNode {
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
  return (
    <Card
      title="Compare placements"
      hint={`Seed ${seed}, ${formatDuration(untilUs)} each, with this run's data. Select a row to run it live.`}
    >
      <div className="control-row regions-controls">
        <select aria-label="Faults" value={choice} onChange={({ target }) => setChoice(Number(target.value))}>
          {[...faults.keys()].map((title, index) => (
            <option key={title} value={index}>
              {title}
            </option>
          ))}
        </select>
        <Button onPress={() => (isRunning ? batch.stop() : void compare(missing))}>
          {isRunning ? "Cancel" : "Measure"}
        </Button>
        <span role="status">{problem ?? `${rows.length - missing.length} of ${rows.length} measured`}</span>
      </div>
      <Table
        label="Placements"
        columns={COLUMNS}
        rows={rows}
        rowId={(row) => row.zones}
        selected={own.zones}
        onSelect={({ zones }) => zones !== own.zones && void reopenWith(session, { placement: zones })}
        empty="There is no placement."
      />
    </Card>
  );
}
