/** What a gateway measures of each request. */

import { type ClassScores, type Dataset, softmax } from "#ml/learning/index.ts";
import { addTally, NO_TALLIES, type Tallies } from "./canary-analysis.ts";
import type { Track } from "./names.ts";

/** It counts for the track that the request was routed to, even if the stable version had to answer in its place. */
export type Outcome = {
  readonly track: Track;
  /** The canary version whose analysis this is part of. */
  readonly canary: number | null;
  readonly latencyUs: number;
  readonly isFailed: boolean;
  readonly isLate: boolean;
  /** Null where the true value is unknown, or the version gave no answer. */
  readonly error: number | null;
};

export function largestOf(outputs: readonly number[]): number {
  return outputs.indexOf(Math.max(...outputs));
}

/** Undefined for a model whose outputs are mere scores, such as a ridge classifier. */
export function probabilitiesOf(
  outputs: readonly number[],
  classScores: ClassScores = "logits",
): readonly number[] | undefined {
  if (classScores === "scores") return undefined;
  return classScores === "logits" ? softmax(outputs) : outputs;
}

/** 1 for a wrong class. For a regression, the absolute error in standard deviations of the target, at most 1. */
export function errorOf(outputs: readonly number[], { labels, targets }: Dataset, row: number): number {
  if (targets === undefined) return Number(largestOf(outputs) !== labels[row]);
  return Math.min(1, Math.abs((outputs[0] as number) - (targets[row] as number)));
}

export function talliesOf(outcomes: readonly Outcome[]): Tallies {
  const tallies = { ...NO_TALLIES };
  for (const { track, isLate, error } of outcomes) {
    const one = { requests: 1, late: Number(isLate), scored: Number(error !== null), errorSum: error ?? 0 };
    tallies[track] = addTally(tallies[track], one);
  }
  return tallies;
}
