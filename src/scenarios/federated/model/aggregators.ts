/**
 * The aggregation rules: FedAvg's weighted mean (McMahan et al. 2017), coordinate-wise median and trimmed mean (Yin et al.
 * 2018), Krum and Multi-Krum (Blanchard et al. 2017). All commute with a shift, so they take models instead of differences.
 */

import { sum } from "#beam/numeric/index.ts";
import type { Aggregator } from "./names.ts";

export interface Aggregation {
  readonly rule: Aggregator;
  /** One weight for each vector. Only the means use it. */
  readonly rows: readonly number[];
  /** The f of the robust rules. It is lowered as far as needed when few updates have arrived. */
  readonly assumedAttackers: number;
  /** For the seeded bug. */
  readonly keepsLargest?: boolean;
}

export interface Aggregate {
  readonly weights: Float32Array;
  /** For each vector, the share of the coordinates in which it was used. */
  readonly usedShares: readonly number[];
}

/** How many values the rule drops at each end of a coordinate. */
export function trimmedCount(rule: Aggregator, count: number, assumed: number): number {
  const most = Math.floor((count - 1) / 2);
  if (rule === "median") return most;
  return rule === "trimmed_mean" ? Math.min(assumed, most) : 0;
}

/** Krum's guarantee needs n ≥ 2f + 3. It is 0 for the other rules. */
export function updatesNeeded(rule: Aggregator, assumedAttackers: number): number {
  return rule === "krum" || rule === "multi_krum" ? 2 * assumedAttackers + 3 : 0;
}

/** The largest f for which so many updates are enough for Krum, or else 0. */
export function krumTolerance(count: number): number {
  return Math.max(0, Math.floor((count - 3) / 2));
}

/**
 * Of at least one vector. On skewed shards the median, the trimmed mean and Krum also discard what only a few honest agents
 * know. There is no secure aggregation or differential privacy.
 */
export function aggregate(vectors: readonly Float32Array[], options: Aggregation): Aggregate {
  const { rule, rows, assumedAttackers } = options;
  if (rule === "mean") return weightedMean(vectors, rows);
  if (rule === "median" || rule === "trimmed_mean") {
    const trimmed = trimmedCount(rule, vectors.length, assumedAttackers);
    return meanOfRanks(vectors, trimmed, vectors.length - (options.keepsLargest ? 0 : trimmed));
  }
  const attackers = Math.min(assumedAttackers, krumTolerance(vectors.length));
  const chosen = krumOrder(vectors, attackers).slice(0, rule === "krum" ? 1 : vectors.length - attackers);
  return weightedMean(
    vectors,
    rows.map((weight, i) => (chosen.includes(i) ? weight : 0)),
  );
}

function weightedMean(vectors: readonly Float32Array[], rows: readonly number[]): Aggregate {
  const total = sum(rows);
  const sums = new Float64Array(vectors[0]?.length ?? 0);
  for (const [i, vector] of vectors.entries()) {
    const share = (rows[i] as number) / total;
    for (let at = 0; at < sums.length; at++) sums[at] = (sums[at] as number) + share * (vector[at] as number);
  }
  return { weights: new Float32Array(sums), usedShares: rows.map((weight) => (weight > 0 ? 1 : 0)) };
}

/** In each coordinate, the mean of the values with ranks `from` … `to` − 1. */
function meanOfRanks(vectors: readonly Float32Array[], from: number, to: number): Aggregate {
  const weights = new Float32Array(vectors[0]?.length ?? 0);
  const uses = new Uint32Array(vectors.length);
  const sorted = new Float64Array(vectors.length);
  const owners = new Uint16Array(vectors.length);
  for (let at = 0; at < weights.length; at++) {
    // Insertion sort: for a handful of values it is several times as fast as `sort`.
    for (let i = 0; i < vectors.length; i++) {
      const value = (vectors[i] as Float32Array)[at] as number;
      let rank = i;
      for (; rank > 0 && (sorted[rank - 1] as number) > value; rank--) {
        sorted[rank] = sorted[rank - 1] as number;
        owners[rank] = owners[rank - 1] as number;
      }
      sorted[rank] = value;
      owners[rank] = i;
    }
    let sum = 0;
    for (let rank = from; rank < to; rank++) {
      sum += sorted[rank] as number;
      const owner = owners[rank] as number;
      uses[owner] = (uses[owner] as number) + 1;
    }
    weights[at] = sum / (to - from);
  }
  return { weights, usedShares: Array.from(uses, (count) => count / weights.length) };
}

/** Indices by the sum of squared distances to the n − f − 2 nearest other vectors, smallest first. */
function krumOrder(vectors: readonly Float32Array[], attackers: number): readonly number[] {
  const neighbours = Math.max(1, vectors.length - attackers - 2);
  const scores = vectors.map((vector, i) =>
    sum(
      vectors
        .flatMap((other, j) => (i === j ? [] : squaredDistance(vector, other)))
        .sort((a, b) => a - b)
        .slice(0, neighbours),
    ),
  );
  return Array.from(scores.keys()).sort((a, b) => (scores[a] as number) - (scores[b] as number));
}

function squaredDistance(a: Float32Array, b: Float32Array): number {
  let sum = 0;
  for (let at = 0; at < a.length; at++) {
    const difference = (a[at] as number) - (b[at] as number);
    sum += difference * difference;
  }
  return sum;
}
