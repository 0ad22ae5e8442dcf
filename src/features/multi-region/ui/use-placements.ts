/** The table that compares placements, each run on the same seed and the same faults. */

import { useState } from "react";
import { useStore } from "zustand";
import type { InputRecord } from "../../../engine/world/input.ts";
import { type CardPanel, defineTable, formatCell } from "../../../web/parts/panel-types.ts";
import { useSession } from "../../../web/shell/session-context.tsx";
import { useRun } from "../../../web/state/hooks.ts";
import { createJobBatch } from "../../../web/state/job-batch.ts";
import { reopenWith } from "../../../web/state/reopen-with.ts";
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

export function usePlacements(data: RegionsData, parameters: MultiRegionParameters): CardPanel {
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
