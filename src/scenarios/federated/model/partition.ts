/** Non-IID shards: the rows of each class are divided in proportions drawn from Dirichlet(α) (Hsu et al. 2019). */

import { createPrng } from "#beam/base/index.ts";
import {
  exp,
  ln,
  nextOpenUnit,
  sample,
  shuffledIndices,
  sum,
  type UniformSource,
} from "#beam/numeric/index.ts";
import { type Dataset, takeRows } from "#ml/learning/index.ts";

/** For regression, the quantiles of the target take the place of classes. */
const TARGET_BINS = 10;
const SHARD_ROWS_MIN = 2;

export interface Shard extends Dataset {
  /** Rows of each class or target quantile. */
  readonly counts: readonly number[];
}

/** Disjoint shards that together hold every row. A tiny table gives fewer than `wanted`. */
export function dirichletShards(train: Dataset, wanted: number, alpha: number, seed: number): Shard[] {
  const count = Math.max(1, Math.min(wanted, Math.floor(train.rows / SHARD_ROWS_MIN)));
  const source = createPrng("dirichlet split", seed);
  const strata = strataOf(train);
  const members = Array.from({ length: strata.count }, (): number[] => []);
  for (const row of shuffledIndices(train.rows, source)) members[strata.of[row] as number]?.push(row);
  const shards = Array.from({ length: count }, (): number[] => []);
  for (const rows of members) {
    let [cumulative, from] = [0, 0];
    for (const [i, share] of dirichlet(count, alpha, source).entries()) {
      cumulative += share;
      const to = i === count - 1 ? rows.length : Math.round(cumulative * rows.length);
      for (; from < to; from++) shards[i]?.push(rows[from] as number);
    }
  }
  // A small α leaves some agents nothing to train on.
  for (const shard of shards) {
    while (shard.length < Math.min(SHARD_ROWS_MIN, train.rows))
      shard.push(shards.reduce((most, one) => (one.length > most.length ? one : most)).pop() as number);
  }
  return shards.map((rows) => ({
    ...takeRows(train, rows),
    counts: members.map((_, stratum) => rows.filter((row) => strata.of[row] === stratum).length),
  }));
}

function strataOf({ rows, labels, classCount, targets }: Dataset): { count: number; of: Uint8Array } {
  if (targets === undefined) return { count: classCount, of: labels };
  const order = Array.from(targets.keys()).sort((a, b) => (targets[a] as number) - (targets[b] as number));
  const of = new Uint8Array(rows);
  for (const [rank, row] of order.entries()) of[row] = Math.floor((rank * TARGET_BINS) / rows);
  return { count: TARGET_BINS, of };
}

function dirichlet(count: number, alpha: number, source: UniformSource): readonly number[] {
  const logs = Array.from({ length: count }, () => logGammaVariate(alpha, source));
  const largest = Math.max(...logs);
  const shares = logs.map((value) => exp(value - largest));
  const total = sum(shares);
  return shares.map((share) => share / total);
}

/** Marsaglia and Tsang (2000) for shape + 1, times U^(1/shape); as a logarithm because small shapes underflow. */
function logGammaVariate(shape: number, source: UniformSource): number {
  const d = shape + 2 / 3;
  for (;;) {
    const x = sample({ kind: "normal", mean: 0, deviation: 1 }, source);
    const root = 1 + x / Math.sqrt(9 * d);
    const v = root * root * root;
    if (v > 0 && ln(nextOpenUnit(source)) < (x * x) / 2 + d * (1 - v + ln(v)))
      return ln(d * v) + ln(nextOpenUnit(source)) / shape;
  }
}
