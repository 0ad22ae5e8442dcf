/** A fitted ridge or logistic regression, as plain JSON, and its predictions. */

import { exp } from "#beam/numeric/index.ts";

/** Adds `(value − mean) · weights`, with the value clipped to `low … high`. A missing value adds nothing. */
interface NumberTerm {
  readonly kind: "number";
  readonly mean: number;
  readonly low: number;
  readonly high: number;
  readonly weights: readonly number[];
}

/** Adds the weights of the row's category. An empty list, or an index outside the lists, adds nothing. */
interface CategoryTerm {
  readonly kind: "category";
  readonly weights: readonly (readonly number[])[];
  readonly missing: readonly number[];
}

export type LinearTerm = NumberTerm | CategoryTerm;

/**
 * A model of the kind `linear` adds a term for each input to its intercepts.
 * @format Model file
 */
export interface LinearModel {
  /** The sums are a regression's value, the log-odds of the second of two classes, or a logit for each class. */
  readonly link: "identity" | "logistic" | "softmax";
  /** One for each sum, as in every list of weights. */
  readonly intercepts: readonly number[];
  /**
   * One for each input. A `number` is clipped to `low` … `high` and adds `(value − mean) · weights`, or nothing if it
   * is missing. A `category` adds `weights[index]` or `missing`.
   */
  readonly terms: readonly LinearTerm[];
  /** How many rows it was fitted on; a sample, if the table is very large. */
  readonly rows: number;
}

/** Writes each class's probability, or a regression's value, to `out`. */
export function predictLinear(model: LinearModel, row: ArrayLike<number>, out: Float64Array): void {
  const { link, intercepts, terms } = model;
  out.set(intercepts);
  for (let c = 0; c < terms.length; c++) {
    const term = terms[c] as LinearTerm;
    const value = row[c] as number;
    if (term.kind === "category") addScaled(out, Number.isNaN(value) ? term.missing : term.weights[value], 1);
    else if (!Number.isNaN(value))
      addScaled(out, term.weights, Math.max(term.low, Math.min(term.high, value)) - term.mean);
  }
  if (link === "identity") return;
  if (link === "logistic") {
    out[1] = out[0] as number;
    out[0] = 0;
  }
  const classes = Math.max(2, intercepts.length);
  let [largest, total] = [Number.NEGATIVE_INFINITY, 0];
  for (let k = 0; k < classes; k++) largest = Math.max(largest, out[k] as number);
  for (let k = 0; k < classes; k++) {
    out[k] = exp((out[k] as number) - largest);
    total += out[k] as number;
  }
  for (let k = 0; k < classes; k++) out[k] = (out[k] as number) / total;
}

function addScaled(sums: Float64Array, weights: readonly number[] | undefined, factor: number): void {
  if (weights === undefined) return;
  for (let k = 0; k < weights.length; k++) sums[k] = (sums[k] as number) + factor * (weights[k] as number);
}
