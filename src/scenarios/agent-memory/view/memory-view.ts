/** The Memory page: the team's remembered trials, its counters, and the newest retrievals. */

import type { Run } from "#analysis/run/run.ts";
import { fileNameOf } from "#beam/world/attachments.ts";
import { readMetric } from "#mabeam/platform/index.ts";
import type { LiveView } from "#worker/live-view.ts";
import type { AgentMemoryParameters } from "../feature.ts";
import { manifest } from "../manifest.ts";
import type { Retrieval } from "../model/memory.ts";
import { type MemorySummary, readEntries, readMemories, summarizeMemory } from "../readings.ts";
import { changeIn, hasGained } from "./trial-points.ts";

export type RetrievalRow = Retrieval & { readonly agent: string };

export type Remembered = { readonly id: string; readonly change: number | null; readonly hasGained: boolean };

export interface MemoryData {
  readonly agents: readonly string[];
  /** The team's newest entries, oldest first. */
  readonly points: readonly Remembered[];
  readonly summary: MemorySummary;
  readonly usesMemory: boolean;
  /** The name of the imported file; empty without one. */
  readonly imported: string;
  readonly isRegression: boolean;
  /** Votes, then trials; newest first. */
  readonly retrievals: readonly RetrievalRow[];
}

declare module "#worker/assigns/views.ts" {
  interface AssignsByView {
    /** Null in a run without this feature. */
    readonly "agent-memory": { readonly data: MemoryData | null };
  }
}

const FEATURE_ID = manifest.platformFeature.id;

/** Of each kind, so that the frequent trials do not push out the votes. */
const RETRIEVALS_SHOWN = 50;
const POINTS_SHOWN = 300;

export function createMemoryView(): LiveView<"agent-memory"> {
  return {
    name: "agent-memory",
    render: (run) => ({
      data: run.world.scenario.features?.some(({ id }) => id === FEATURE_ID) ? readPage(run) : null,
    }),
  };
}

function readPage({ world: { nodes, parameters } }: Run): MemoryData {
  const memories = readMemories(nodes);
  const all = [...memories]
    .flatMap(([agent, { retrievals }]) => retrievals.map((one) => ({ ...one, agent })))
    .sort((a, b) => b.atUs - a.atUs);
  return {
    agents: [...memories.keys()],
    points: readEntries(nodes)
      .slice(-POINTS_SHOWN)
      .map((entry) => ({ id: entry.id, change: changeIn(entry, entry.vector), hasGained: hasGained(entry) })),
    summary: summarizeMemory(nodes),
    usesMemory: (parameters as AgentMemoryParameters).useMemory === true,
    imported: fileNameOf(String((parameters as AgentMemoryParameters).memory)),
    isRegression: readMetric(nodes) === "r2",
    retrievals: ["vote", "trial"].flatMap((kind) =>
      all.filter((one) => one.kind === kind).slice(0, RETRIEVALS_SHOWN),
    ),
  };
}
