/**
 * A frame with one byte in place of each value. The bins come from all training rows, so they are the same for every shard.
 *
 * A histogram has one cell for each bin of each column.
 */

import type { Frame } from "../learning/index.ts";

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

// Cuts a number column into bins of about equal size. The edges depend on the set of training rows, not on their order.

/** The upper edge of every column's last bin. */
const FLOAT32_MAX = 3.4028234663852886e38;

const RADIX_BITS = 11;
const RADIX = 1 << RADIX_BITS;
/** Below this many values, the radix sort's tables cost more than they save. */
const RADIX_SORT_MIN = 1_000;

/** The ascending upper edges of at most `limit` bins. A value belongs to the first bin whose edge is not below it. */
export function binEdges(values: Float32Array, rows: Uint32Array, limit: number): Float32Array {
  const sorted = sortedValues(values, rows);
  const counts = new Int32Array(sorted.length);
  let distinct = 0;
  for (let i = 0; i < sorted.length; i++) {
    if (distinct === 0 || sorted[i] !== sorted[distinct - 1]) sorted[distinct++] = sorted[i] as number;
    counts[distinct - 1] = (counts[distinct - 1] as number) + 1;
  }
  const edges = lastValues(counts.subarray(0, distinct), sorted.length, limit).map((last) =>
    between(sorted[last] as number, sorted[last + 1] as number),
  );
  return Float32Array.from([...edges, FLOAT32_MAX]);
}

/** For each bin but the last, the index of its largest distinct value. A frequent value gets a bin of its own. */
function lastValues(counts: Int32Array, total: number, limit: number): number[] {
  if (counts.length <= limit) return Array.from({ length: Math.max(0, counts.length - 1) }, (_, i) => i);
  const frequent = total / limit;
  let rowsLeft = total;
  let binsLeft = limit;
  for (let i = 0; i < counts.length; i++) {
    if ((counts[i] as number) < frequent) continue;
    rowsLeft -= counts[i] as number;
    binsLeft--;
  }
  const lasts: number[] = [];
  let filled = 0;
  for (let i = 0; i < counts.length - 1 && lasts.length < limit - 1; i++) {
    const count = counts[i] as number;
    if (count < frequent) filled += count;
    const isFull = filled * Math.max(1, binsLeft) >= rowsLeft;
    if (!isFull && count < frequent && (counts[i + 1] as number) < frequent) continue;
    lasts.push(i);
    if (filled > 0) binsLeft--;
    rowsLeft -= filled;
    filled = 0;
  }
  return lasts;
}

/** A finite 32-bit float that is at least `low` and below `high`. Adding 0 turns −0 into 0. */
function between(low: number, high: number): number {
  const middle = Math.fround(low / 2 + high / 2);
  return Math.max(-FLOAT32_MAX, middle < high ? middle : low) + 0;
}

/** The values that are not missing, in ascending order. */
function sortedValues(values: Float32Array, rows: Uint32Array): Float32Array {
  const all = new Float32Array(rows.length);
  let count = 0;
  for (let i = 0; i < rows.length; i++) {
    const value = values[rows[i] as number] as number;
    if (!Number.isNaN(value)) all[count++] = value;
  }
  if (count < RADIX_SORT_MIN) return all.subarray(0, count).sort();
  return new Float32Array(radixSorted(new Int32Array(all.buffer, 0, count)).buffer, 0, count);
}

/** Sorts the bit patterns of floats in linear time. The argument is overwritten. */
function radixSorted(bits: Int32Array): Int32Array {
  let from = bits;
  let to: Int32Array = new Int32Array(bits.length);
  for (let shift = 0; shift < 32; shift += RADIX_BITS) {
    const starts = new Int32Array(RADIX + 1);
    for (let i = 0; i < from.length; i++) (starts[digitOf(from[i] as number, shift) + 1] as number)++;
    for (let digit = 1; digit < RADIX; digit++) (starts[digit] as number) += starts[digit - 1] as number;
    for (let i = 0; i < from.length; i++)
      to[(starts[digitOf(from[i] as number, shift)] as number)++] = from[i] as number;
    [from, to] = [to, from];
  }
  return from;
}

/** Flipping all bits of a negative float, and the sign of any other, gives keys in the floats' order. */
function digitOf(bits: number, shift: number): number {
  return ((bits ^ ((bits >> 31) | (1 << 31))) >>> shift) & (RADIX - 1);
}
