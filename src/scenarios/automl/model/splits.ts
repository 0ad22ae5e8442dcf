/**
 * Training, validation and test rows. Every row carries a mark of whether it is a test row, so a leak can be traced.
 *
 * The test rows come out of the platform's held-out rows, because a table's encoding is fitted on the training rows.
 */

import { createPrng } from "#beam/base/index.ts";
import type { Context } from "#beam/kernel/index.ts";
import { shuffledIndices, sum, type UniformSource } from "#beam/numeric/index.ts";
import { getOriginalDataset } from "#mabeam/agents/core/index.ts";
import type { LearningTask } from "#mabeam/platform/index.ts";
import { type Dataset, takeRows } from "#ml/learning/index.ts";

export interface Rows extends Dataset {
  readonly isTest: Uint8Array;
}

export type Split = "train" | "validation" | "test";

/** Bounds the cost of a full fit. */
const TRAIN_ROWS_MAX = 2_000;
/** The same for gradient boosting, whose cost is linear in rows × inputs. */
const BOOSTING_VALUES_MAX = 5_000_000;
/** The name of the training rows of gradient boosting. */
export const BOOSTING_ROWS = "boosting";
/** Two for each half. */
export const HELD_OUT_ROWS_MIN = 4;

/**
 * Any range of held-out rows has the classes mixed, so the halves need no shuffle. Column types and class names are still
 * inferred from the whole file.
 */
export function splitsOf(train: Dataset, heldOut: Dataset): Readonly<Record<Split, Rows>> {
  const validationRows = Math.ceil(heldOut.rows / 2);
  const all = Array.from({ length: heldOut.rows }, (_, row) => row);
  const marked = { ...heldOut, isTest: Uint8Array.from(all, (row) => (row < validationRows ? 0 : 1)) };
  return {
    train: trainingRowsOf(train),
    validation: pick(marked, all.slice(0, validationRows)),
    test: pick(marked, all.slice(validationRows)),
  };
}

/** The platform and the other features keep only the validation half of the held-out rows. */
export function reserveTestRows(task: LearningTask): LearningTask {
  const { validation, test } = splitsOf(task.train, task.heldOut);
  return { ...task, heldOut: validation, reserved: { ...task.reserved, [splitName("test")]: test } };
}

/** Of a task that has been through `reserveTestRows`, and perhaps through other features' reservations. */
export function splitsIn({ train, heldOut, reserved }: LearningTask): Readonly<Record<Split, Rows>> {
  return {
    train: trainingRowsOf(train),
    validation: heldOut as Rows,
    test: reserved?.[splitName("test")] as Rows,
  };
}

function trainingRowsOf(train: Dataset, rowsMax = TRAIN_ROWS_MAX): Rows {
  const unmarked = { ...train, isTest: new Uint8Array(train.rows) };
  return sampleOf(unmarked, rowsMax, createPrng("automl training rows"));
}

/** They include the rows of the other families, because both samples begin the same shuffle. */
export function boostingRowsOf(train: Dataset): Rows {
  const affordable = Math.floor(BOOSTING_VALUES_MAX / train.featureCount);
  return trainingRowsOf(train, Math.max(TRAIN_ROWS_MAX, affordable));
}

export function splitName(split: string): string {
  return `automl/${split}`;
}

export function getSplit(ctx: Pick<Context, "code">, split: Split | typeof BOOSTING_ROWS): Rows {
  return getOriginalDataset(ctx, splitName(split)) as Rows;
}

function pick(rows: Rows, chosen: ArrayLike<number>): Rows {
  return { ...takeRows(rows, chosen), isTest: Uint8Array.from(chosen, (row) => rows.isTest[row] as number) };
}

/** At most `count` rows, drawn without replacement. */
export function sampleOf(rows: Rows, count: number, source: UniformSource): Rows {
  return rows.rows <= count ? rows : pick(rows, shuffledIndices(rows.rows, source).subarray(0, count));
}

export function countTestRows({ isTest }: Rows): number {
  return sum(isTest);
}

export function joined(a: Rows, b: Rows): Rows {
  return {
    ...a,
    rows: a.rows + b.rows,
    features: Float32Array.from([...a.features, ...b.features]),
    labels: Uint8Array.from([...a.labels, ...b.labels]),
    isTest: Uint8Array.from([...a.isTest, ...b.isTest]),
    ...(a.targets && { targets: Float32Array.from([...a.targets, ...(b.targets ?? [])]) }),
  };
}
