/**
 * Labelled examples as plain data, and the ways to divide them among agents.
 *
 * Datasets are large and never change: give them to processes by name or by reference from the world's assets, and keep
 * only an index into them in process state, or every checkpoint and every hash would visit them again.
 */

import { assert } from "#beam/base/index.ts";

/** `rows` examples of `featureCount` numbers each, and their classes 0 … classCount−1. */
export interface Dataset {
  readonly rows: number;
  readonly featureCount: number;
  readonly classCount: number;
  /** Row by row, of magnitude about 1. */
  readonly features: Float32Array;
  readonly labels: Uint8Array;
  /** For regression, the standardised value of each row; there is then one output, and the labels are 0. */
  readonly targets?: Float32Array;
  /** Present in a user's table. */
  readonly target?: Target;
}

/** The column to predict, and what labels or standardised values mean in it. */
export type Target = { readonly name: string } & (
  | { readonly kind: "classification"; readonly classes: readonly string[] }
  | { readonly kind: "regression"; readonly mean: number; readonly deviation: number }
);

/** The chosen rows in the order given, copied. Row numbers may repeat. */
export function takeRows(dataset: Dataset, chosen: ArrayLike<number>): Dataset {
  const { featureCount } = dataset;
  const features = new Float32Array(chosen.length * featureCount);
  const labels = new Uint8Array(chosen.length);
  for (let i = 0; i < chosen.length; i++) {
    const row = chosen[i] as number;
    assert(Number.isInteger(row) && row >= 0 && row < dataset.rows, "a chosen row lies inside the dataset");
    features.set(dataset.features.subarray(row * featureCount, (row + 1) * featureCount), i * featureCount);
    labels[i] = dataset.labels[row] as number;
  }
  const { targets } = dataset;
  const values = targets && { targets: Float32Array.from(chosen, (row) => targets[row] as number) };
  return { ...dataset, rows: chosen.length, features, labels, ...values };
}

/**
 * One of `count` disjoint parts of nearly equal size that together hold every row: the rows index, index + count,
 * index + 2·count …. Strides mix writers and classes; `index` is 0 … count−1. A table is already mixed and may be
 * large, so its shards are ranges that share its memory.
 */
export function shard(dataset: Dataset, index: number, count: number): Dataset {
  assert(Number.isInteger(count) && count >= 1 && count <= dataset.rows, "there are 1 … rows shards");
  assert(Number.isInteger(index) && index >= 0 && index < count, "a shard's index is below their count");
  if (dataset.target !== undefined) {
    const edge = (i: number): number => Math.floor((i * dataset.rows) / count);
    return rangeOf(dataset, edge(index), edge(index + 1));
  }
  const length = Math.ceil((dataset.rows - index) / count);
  return takeRows(
    dataset,
    Uint32Array.from({ length }, (_, i) => index + i * count),
  );
}

function rangeOf(dataset: Dataset, from: number, to: number): Dataset {
  const { features, featureCount, labels, targets } = dataset;
  return {
    ...dataset,
    rows: to - from,
    features: features.subarray(from * featureCount, to * featureCount),
    labels: labels.subarray(from, to),
    ...(targets && { targets: targets.subarray(from, to) }),
  };
}
