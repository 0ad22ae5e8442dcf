/** The Memory page: the team's remembered trials, its counters over time, and the newest retrievals. */

import type { Run } from "../../../analysis/run/run.ts";
import type { Node } from "../../../engine/kernel/index.ts";
import { fileNameOf } from "../../../engine/world/attachments.ts";
import type { LiveView } from "../../../host/live-view.ts";
import { shownSamples, timeOf } from "../../../host/views/scenario-series.ts";
import { featureSample, VALIDATION_SET } from "../../../platform/cluster/index.ts";
import { getDataset } from "../../../platform/mabeam/agents/index.ts";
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
  readonly timeS: readonly number[];
  readonly trials: readonly number[];
  /** Mean of the agents: in percent, or R². */
  readonly accuracy: readonly (number | null)[];
}

declare module "../../../host/assigns/views.ts" {
  interface AssignsByView {
    /** Null in a run without this feature. */
    readonly "agent-memory": { readonly data: MemoryData | null };
  }
}

interface MemorySample {
  readonly accuracy: { readonly mean: number } | null;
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

function readPage({ world: { nodes, parameters }, samples }: Run): MemoryData {
  const isRegression = getDataset(nodes[0] as Node, VALIDATION_SET).targets !== undefined;
  const shown = shownSamples(samples);
  const history = shown.map(({ custom }) => custom as MemorySample);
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
    isRegression,
    retrievals: ["vote", "trial"].flatMap((kind) =>
      all.filter((one) => one.kind === kind).slice(0, RETRIEVALS_SHOWN),
    ),
    timeS: timeOf(shown),
    trials: history.map((custom) => featureSample<MemorySummary>(custom, FEATURE_ID).trialsRun),
    accuracy: history.map(
      ({ accuracy }) => accuracy && Math.round(1_000 * accuracy.mean) / (isRegression ? 1_000 : 10),
    ),
  };
}
