/**
 * A frame with one byte in place of each value. The bins come from all training rows, so they are the same for every shard.
 *
 * A histogram has one cell for each bin of each column.
 */

import type { Frame } from "../learning/index.ts";
import { binEdges } from "./bin-edges.ts";

/** Also the bin of categories that have none of their own. */
export const MISSING_BIN = 0;

/** Only so many categories, the most frequent, get a bin. */
const CATEGORIES_MAX = 255;

/** One column. */
export interface Feature {
  readonly isCategory: boolean;
  /** For bin b ≥ 1, entry b − 1 is its upper edge or its category. */
  readonly labels: Float32Array;
  /** The bin of every row of the frame. */
  readonly bins: Uint8Array;
}

export interface BinnedFrame {
  readonly rows: number;
  readonly features: readonly Feature[];
  /** The first cell of each feature, and then the number of cells. */
  readonly starts: Int32Array;
}

/** Fits that differ only in other hyperparameters share their bins. */
const cache = new WeakMap<Uint32Array, { frame: Frame; limit: number; binned: BinnedFrame }>();

export function binFrame(frame: Frame, rows: Uint32Array, limit: number): BinnedFrame {
  const known = cache.get(rows);
  if (known?.frame === frame && known.limit === limit) return known.binned;
  const features = frame.columns.map(({ kind, values, categories = [] }) =>
    kind === "category"
      ? binCategories(values, frequentCategories(values, rows, categories.length))
      : binNumbers(values, binEdges(values, rows, limit)),
  );
  const starts = new Int32Array(features.length + 1);
  features.forEach(({ labels }, at) => {
    starts[at + 1] = (starts[at] as number) + labels.length + 1;
  });
  const binned = { rows: frame.rows, features, starts };
  cache.set(rows, { frame, limit, binned });
  return binned;
}

function binNumbers(values: Float32Array, edges: Float32Array): Feature {
  const padded = new Float32Array(256).fill(Number.POSITIVE_INFINITY);
  padded.set(edges.subarray(0, -1));
  const bins = new Uint8Array(values.length);
  const firstStep = edges.length > 1 ? 1 << (31 - Math.clz32(edges.length - 1)) : 0;
  for (let row = 0; row < values.length; row++) {
    const value = values[row] as number;
    // This binary search has no branch on the data, which the processor would mispredict half of the time.
    let below = 0;
    for (let step = firstStep; step > 0; step >>= 1)
      below += step & -Number(value > (padded[below + step - 1] as number));
    bins[row] = Number.isNaN(value) ? MISSING_BIN : below + 1;
  }
  return { isCategory: false, labels: edges, bins };
}

/** The categories that get a bin, the most frequent first. */
function frequentCategories(values: Float32Array, rows: Uint32Array, count: number): number[] {
  const counts = new Int32Array(count);
  for (let i = 0; i < rows.length; i++) {
    const index = values[rows[i] as number] as number;
    if (index >= 0 && index < count) (counts[index] as number)++;
  }
  return Array.from(counts.keys())
    .filter((index) => (counts[index] as number) > 0)
    .sort((a, b) => (counts[b] as number) - (counts[a] as number) || a - b)
    .slice(0, CATEGORIES_MAX);
}

function binCategories(values: Float32Array, categories: readonly number[]): Feature {
  const labels = Float32Array.from(categories).sort();
  const binOf = new Uint8Array((labels.at(-1) ?? -1) + 1);
  labels.forEach((index, at) => {
    binOf[index] = at + 1;
  });
  const bins = new Uint8Array(values.length);
  for (let row = 0; row < values.length; row++) {
    const index = values[row] as number;
    if (index >= 0 && index < binOf.length) bins[row] = binOf[index] as number;
  }
  return { isCategory: true, labels, bins };
}
