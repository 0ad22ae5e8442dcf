/** What an agent predicted at its last validation: samples with their pixels, and the confusion matrix. */

import type { Node } from "../../../engine/kernel/index.ts";
import { getDataset } from "../../../platform/mabeam/agents/index.ts";
import { readAgentStates } from "./team.ts";

export interface Prediction {
  /** 8 × 8 pixels, row by row, from 0 (paper) to 1 (ink). */
  readonly pixels: readonly number[];
  readonly label: number;
  readonly predicted: number;
}

export interface PredictionsReading {
  readonly agent: string;
  /** The first rows of the validation set. */
  readonly samples: readonly Prediction[];
  /** `confusion[label][predicted]`, over the whole validation set. */
  readonly confusion: readonly (readonly number[])[];
}

/** Undefined while the agent is not running. */
export function readPredictions(
  nodes: readonly Node[],
  agent: string,
  sampleCount = 10,
): PredictionsReading | undefined {
  const state = readAgentStates(nodes).get(agent);
  const [node] = nodes;
  if (state?.predictions == null || node === undefined) return undefined;
  const { features, featureCount, labels, classCount } = getDataset(node, state.spec.config.heldOut);
  const rows = Array.from(state.predictions, (predicted, row) => ({ label: labels[row] ?? 0, predicted }));
  const confusion = Array.from({ length: classCount }, () => new Array<number>(classCount).fill(0));
  for (const { label, predicted } of rows) {
    const counts = confusion[label] ?? [];
    counts[predicted] = (counts[predicted] ?? 0) + 1;
  }
  const samples = rows.slice(0, sampleCount).map((row, i) => {
    return { ...row, pixels: Array.from(features.subarray(i * featureCount, (i + 1) * featureCount)) };
  });
  return { agent, samples, confusion };
}
