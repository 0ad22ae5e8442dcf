/** A session as the Raft log keeps it. */

import type { Term } from "#beam/kernel/index.ts";
import type { Kind } from "./names.ts";

/** Accuracy, or R² for regression, on the check rows. */
type Score = number;

/** What the members of an ensemble, in their order, and the ensemble itself make of one check row: classes or standardised values. */
export type Example = {
  readonly row: number;
  readonly guesses: readonly number[];
  /** The probability that each member gives its guess; empty for regression. */
  readonly confidences: readonly number[];
  readonly answer: number;
};

export type SessionResult =
  | {
      readonly kind: "ensemble" | "fusion";
      readonly score: Score;
      readonly members: readonly { readonly name: string; readonly score: Score }[];
      /** The share of rows on which the members do not all predict the same class; null for regression. */
      readonly disagreement: number | null;
      /** Of an ensemble: the first rows on which its members disagree, whether or not it gets them right. */
      readonly examples?: readonly Example[];
    }
  | {
      readonly kind: "hyperparameter_search" | "tournament";
      readonly winner: string;
      readonly score: Score;
      readonly members: readonly { readonly name: string; readonly score: Score }[];
    }
  | {
      readonly kind: "reasoning" | "tool_workflow";
      readonly answer: number;
      readonly expected: number;
      readonly tolerance: number;
    };

export type SessionError = "insufficient_participants" | "too_few_features";

export type Outcome =
  | { readonly status: "completed"; readonly result: SessionResult }
  | { readonly status: "failed"; readonly error: SessionError }
  | { readonly status: "timeout" | "cancelled" };

export type Step = {
  /** Steps of one stage do not depend on each other. */
  readonly stage: number;
  /** Unique in its stage. */
  readonly title: string;
  readonly agent: string;
  /** How often the leader that recorded it had sent it. */
  readonly attempts: number;
  /** True if it needed an agent's own model, and that agent was lost. */
  readonly isSkipped: boolean;
  /** The output in words. */
  readonly text: string;
  /** Models and predictions are large, so outputs are dropped when the session ends. */
  readonly output: Term;
};

export type Session = {
  readonly id: number;
  readonly kind: Kind;
  /** False if a user started it. */
  readonly isDemonstration: boolean;
  readonly seed: number;
  readonly startedUs: number;
  readonly deadlineUs: number;
  /** The agents that were running at the start. */
  readonly participants: readonly string[];
  /** In the order in which they were committed. */
  readonly steps: readonly Step[];
  /** Null while it runs. */
  readonly outcome: Outcome | null;
  readonly endedUs: number | null;
};

export type SessionsState = {
  readonly started: number;
  /** How many of them the demonstration has started. */
  readonly demonstrated: number;
  /** All that run, and the newest that have ended; oldest first. */
  readonly sessions: readonly Session[];
};

export function isCorrect({
  answer,
  expected,
  tolerance,
}: Extract<SessionResult, { answer: number }>): boolean {
  return Math.abs(answer - expected) <= tolerance;
}
