/** Predictions of a boosted model: the value for regression, otherwise the probability of each class. */

import { exp } from "#beam/numeric/index.ts";
import type { Frame } from "../learning/index.ts";
import { type BoostedModel, LEAF } from "./model.ts";

/** Rows that go through one tree before the next is read, so that both stay in the processor's cache. */
const BLOCK_ROWS = 256;

/** A node is four words: its column, its left child, its threshold, and how it treats other values. */
const WORDS = 4;
const MISSING_RIGHT = -1;
const MISSING_LEFT = -2;

/** All trees in flat arrays. A node's last word is one of the two marks, or the place of its set of categories. */
interface Forest {
  readonly roots: Int32Array;
  readonly nodes: Int32Array;
  /** The same memory as `nodes`. */
  readonly thresholds: Float32Array;
  readonly values: Float64Array;
  /** Bit sets, each behind its length in bits. */
  readonly sets: Int32Array;
}

const forests = new WeakMap<BoostedModel, Forest>();

/** How many numbers are predicted for each row. */
export function outputsOf({ objective, base }: BoostedModel): number {
  return objective === "binary" ? 2 : base.length;
}

/**
 * Writes `outputsOf(model)` numbers for each of `count` rows that follow each other in `values`. A row has one value for each column:
 * NaN if missing, and for a category its index.
 */
export function predictBoostedBatch(
  model: BoostedModel,
  values: Float32Array,
  count: number,
  out: Float64Array,
): void {
  const forest = forests.get(model) ?? compile(model);
  const { columns, base } = model;
  const outputs = outputsOf(model);
  out.fill(0, 0, count * outputs);
  for (let first = 0; first < count; first += BLOCK_ROWS) {
    const end = Math.min(first + BLOCK_ROWS, count);
    for (let tree = 0; tree < forest.roots.length; tree++) {
      const root = forest.roots[tree] as number;
      for (let row = first, at = first * outputs + (tree % base.length); row < end; row++, at += outputs)
        out[at] = (out[at] as number) + leafValue(forest, root, values, row * columns);
    }
  }
  for (let row = 0; row < count; row++) applyLink(model, out, row * outputs);
}

/** The predictions for these rows of a frame, row by row. */
export function predictBoostedRows(model: BoostedModel, frame: Frame, rows: Uint32Array): Float64Array {
  const outputs = outputsOf(model);
  const out = new Float64Array(rows.length * outputs);
  const block = new Float32Array(BLOCK_ROWS * model.columns);
  for (let first = 0; first < rows.length; first += BLOCK_ROWS) {
    const count = Math.min(BLOCK_ROWS, rows.length - first);
    frame.columns.forEach(({ values }, column) => {
      for (let i = 0; i < count; i++)
        block[i * model.columns + column] = values[rows[first + i] as number] as number;
    });
    predictBoostedBatch(model, block, count, out.subarray(first * outputs));
  }
  return out;
}

function leafValue(forest: Forest, root: number, values: Float32Array, rowAt: number): number {
  const { nodes, thresholds, sets } = forest;
  let at = root;
  for (let column = nodes[at] as number; column !== LEAF; column = nodes[at] as number) {
    const value = values[rowAt + column] as number;
    const rule = nodes[at + 3] as number;
    let right: number;
    if (rule >= 0) {
      const isListed = value >= 0 && value < (sets[rule] as number);
      right = isListed ? ~((sets[rule + 1 + (value >> 5)] as number) >> value) & 1 : 1;
    } else if (Number.isNaN(value)) right = Number(rule === MISSING_RIGHT);
    else right = Number(value > (thresholds[at + 2] as number));
    at = (nodes[at + 1] as number) + right * WORDS;
  }
  return forest.values[at >> 2] as number;
}

/** Turns one row's sums of leaves into its prediction, in place. */
function applyLink({ objective, base }: BoostedModel, out: Float64Array, at: number): void {
  let top = Number.NEGATIVE_INFINITY;
  for (let k = 0; k < base.length; k++) {
    out[at + k] = (out[at + k] as number) + (base[k] as number);
    top = Math.max(top, out[at + k] as number);
  }
  if (objective === "binary") {
    out[at + 1] = 1 / (1 + exp(-top));
    out[at] = 1 - (out[at + 1] as number);
  } else if (objective === "multiclass") {
    let sum = 0;
    for (let k = at; k < at + base.length; k++) {
      out[k] = exp((out[k] as number) - top);
      sum += out[k] as number;
    }
    for (let k = at; k < at + base.length; k++) out[k] = (out[k] as number) / sum;
  }
}

function compile(model: BoostedModel): Forest {
  const count = model.trees.reduce((sum, tree) => sum + tree.column.length, 0);
  const nodes = new Int32Array(count * WORDS);
  const thresholds = new Float32Array(nodes.buffer);
  const values = new Float64Array(count);
  const sets: number[] = [];
  let first = 0;
  const roots = Int32Array.from(model.trees, (tree) => {
    const root = first * WORDS;
    values.set(tree.value, first);
    tree.column.forEach((column, node) => {
      const at = root + node * WORDS;
      const categories = tree.categories[node];
      nodes[at] = column;
      nodes[at + 1] = root + (tree.left[node] as number) * WORDS;
      thresholds[at + 2] = tree.threshold[node] as number;
      if (categories) nodes[at + 3] = appendSet(sets, categories);
      else nodes[at + 3] = tree.missingLeft[node] === 1 ? MISSING_LEFT : MISSING_RIGHT;
    });
    first += tree.column.length;
    return root;
  });
  const forest = { roots, nodes, thresholds, values, sets: Int32Array.from(sets) };
  forests.set(model, forest);
  return forest;
}

/** Returns the place of the new set. */
function appendSet(sets: number[], categories: readonly number[]): number {
  const place = sets.length;
  const bits = (categories.at(-1) ?? -1) + 1;
  sets.push(bits);
  for (let bit = 0; bit < bits; bit += 32) sets.push(0);
  for (const index of categories) {
    const word = place + 1 + (index >> 5);
    sets[word] = (sets[word] as number) | (1 << index);
  }
  return place;
}
