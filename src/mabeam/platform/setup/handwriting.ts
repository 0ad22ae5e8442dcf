/** The change of handwriting: the drift that the platform's digits can have. */

import { memoizeByObject } from "#beam/base/index.ts";
import type { HookValue } from "#foundation/hooks/index.ts";
import { type Dataset, slanted } from "#ml/learning/index.ts";
import { currentRows, type DataReader, DRIFT, hasDrifted } from "../../agents/core/index.ts";
import { whyHandwritingIsFixed } from "./handwriting-actions.ts";
import type { PlatformParameters } from "./parameters.ts";
import { type LearningTask, taskOf } from "./task.ts";

const slantedOnce = memoizeByObject(slanted);

const slantedTask = memoizeByObject(
  (task: LearningTask): LearningTask => ({
    ...task,
    train: slantedOnce(task.train),
    heldOut: slantedOnce(task.heldOut),
  }),
);

export function handwritingHooks(parameters: PlatformParameters): readonly HookValue[] {
  return whyHandwritingIsFixed(parameters) === undefined ? [DRIFT.add(slantedOnce)] : [];
}

/** `taskOf` with the rows in the present handwriting. It is one object for each handwriting, so it can be the key of a cache. */
export function currentTaskOf(where: DataReader | undefined): LearningTask {
  const task = taskOf(where);
  return where === undefined || currentRows(where, task.heldOut) === task.heldOut ? task : slantedTask(task);
}

/** Those that are plain to read at 8 × 8 pixels, upright and slanted. */
const SHOWN_LABELS = [0, 1, 4];

/** One hexadecimal digit of ink for each pixel. */
function pixelsOf({ features, featureCount }: Dataset, row: number): string {
  const inks = features.subarray(row * featureCount, (row + 1) * featureCount);
  return Array.from(inks, (ink) => Math.round(15 * ink).toString(16)).join("");
}

/** A few validation rows in both handwritings: none while it is the original one, and undefined where it cannot change. */
export function readDriftedDigits(
  [node]: readonly DataReader[],
  parameters: PlatformParameters,
): readonly { readonly label: number; readonly before: string; readonly after: string }[] | undefined {
  if (node === undefined || whyHandwritingIsFixed(parameters) !== undefined) return undefined;
  const { heldOut } = taskOf(node);
  return (hasDrifted(node) ? SHOWN_LABELS : []).map((label) => {
    const row = heldOut.labels.indexOf(label);
    return { label, before: pixelsOf(heldOut, row), after: pixelsOf(slantedOnce(heldOut), row) };
  });
}
