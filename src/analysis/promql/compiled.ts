/** What an expression compiles to, and the limit on the work of one evaluation. */

import { type Labels, LimitError, RuleError, type Vector } from "./labels.ts";
import type { Point, SeriesStore } from "./series-store.ts";

/** One evaluation of one rule. */
export interface Evaluation {
  readonly store: SeriesStore;
  samplesLeft: number;
}

export type Evaluate<T> = (evaluation: Evaluation, atMs: number) => T;

export interface RangeVector {
  /** Each has at least one point. */
  readonly series: readonly { readonly labels: Labels; readonly points: readonly Point[] }[];
  readonly startMs: number;
  readonly endMs: number;
}

export type Compiled =
  | { readonly type: "scalar"; readonly at: Evaluate<number> }
  | { readonly type: "string"; readonly text: string }
  | {
      readonly type: "instant vector";
      readonly at: Evaluate<Vector>;
      /** Of a selector: the labels that `absent` reports. */
      readonly fixedLabels?: Labels;
    }
  | { readonly type: "range vector"; readonly at: Evaluate<RangeVector> };

/**
 * Samples that one evaluation of a rule with a subquery or `label_replace` may read. A computed series counts as 20.
 * Earlier steps of a subquery are kept, and the part of its range before the run costs little, so `[30d:5m]` is fine.
 *
 * @limit Alert rules
 */
export const SAMPLES_MAX = 1_000_000;

/** Computing an element with its labels takes about as long as reading this many samples. */
const ELEMENT_SAMPLES = 20;

export function spend(evaluation: Evaluation, samples: number): void {
  evaluation.samplesLeft -= samples;
  if (evaluation.samplesLeft < 0)
    throw new LimitError(
      `one evaluation needs more than ${SAMPLES_MAX} samples; select fewer series, or give a subquery a larger step`,
    );
}

export function scalar(at: Evaluate<number>): Compiled {
  return {
    type: "scalar",
    at(evaluation, atMs) {
      spend(evaluation, 1);
      return at(evaluation, atMs);
    },
  };
}

export function vector(at: Evaluate<Vector>): Compiled & { type: "instant vector" } {
  return {
    type: "instant vector",
    at(evaluation, atMs) {
      const result = at(evaluation, atMs);
      spend(evaluation, ELEMENT_SAMPLES * (1 + result.length));
      return result;
    },
  };
}

export function typed<T extends Compiled["type"]>(
  given: Compiled | undefined,
  type: T,
  user: string,
): Compiled & { type: T } {
  if (given?.type === type) return given as Compiled & { type: T };
  throw new RuleError(`${user} needs a value of type ${type}; got ${given?.type ?? "none"}`);
}
