/** What an agent predicted at its last validation, beside the true values. */

import type { Node } from "#beam/kernel/index.ts";
import type { Dataset } from "#ml/learning/index.ts";
import { getDataset } from "../../agents/core/index.ts";
import { readAgentStates } from "./team.ts";

/** For regression, `label` and `predicted` are values in the target's units. */
export interface Prediction {
  /** 8 × 8 pixels, row by row, from 0 (paper) to 1 (ink); none for a table. */
  readonly pixels: readonly number[];
  readonly label: number;
  readonly predicted: number;
}

export interface PredictionsReading {
  readonly agent: string;
  /** The column of the user's table; null for the digits. */
  readonly target: string | null;
  /** Their names by label; none for regression. */
  readonly classes: readonly string[];
  /** The first rows of the validation set, or the first that the agent gets wrong. */
  readonly samples: readonly Prediction[];
  /** `confusion[label][predicted]`, over the whole validation set. */
  readonly confusion: readonly (readonly number[])[];
}

/** Undefined while the agent is not running. */
export function readPredictions(
  nodes: readonly Node[],
  agent: string,
  sampleCount = 10,
  only: "all" | "mistakes" = "all",
): PredictionsReading | undefined {
  const state = readAgentStates(nodes).get(agent);
  const [node] = nodes;
  if (state?.predictions == null || node === undefined) return undefined;
  const dataset = getDataset(node, state.spec.config.heldOut);
  const { labels, targets, target } = dataset;
  const inUnits = (value: number): number =>
    target?.kind === "regression" ? target.mean + value * target.deviation : value;
  const rows = Array.from(state.predictions, (predicted, row) => ({
    label: inUnits((targets ?? labels)[row] ?? 0),
    predicted: inUnits(predicted),
  }));
  const classes = classesOf(dataset);
  const confusion = classes.map(() => classes.map(() => 0));
  for (const { label, predicted } of rows) {
    const counts = confusion[label];
    if (counts !== undefined) counts[predicted] = (counts[predicted] ?? 0) + 1;
  }
  const samples = [...rows.entries()]
    .filter(([, { label, predicted }]) => only === "all" || label !== predicted)
    .slice(0, sampleCount)
    .map(([index, row]) => ({ ...row, pixels: readPixels(dataset, index) }));
  return { agent, target: target?.name ?? null, classes, samples, confusion };
}

/** The image in a row of the digits; none for a table. */
export function readPixels({ features, featureCount, target }: Dataset, row: number): readonly number[] {
  return target === undefined
    ? Array.from(features.subarray(row * featureCount, (row + 1) * featureCount))
    : [];
}

export function classesOf({ target, classCount }: Dataset): readonly string[] {
  if (target === undefined) return Array.from({ length: classCount }, (_, digit) => String(digit));
  return target.kind === "classification" ? target.classes : [];
}
