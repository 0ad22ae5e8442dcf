/** What presenter and phones exchange about a prediction. */

import {
  type Answer,
  type ChoiceQuestion,
  NONE_OF_THEM,
  type NumberQuestion,
} from "../../../questions/model/question.ts";

export type Guess = NonNullable<Answer>;

/** A question without its right answer. */
export type Asked = Pick<ChoiceQuestion, "kind" | "text" | "options"> | Omit<NumberQuestion, "right">;

export interface PredictionShared {
  readonly round: number;
  readonly question: Asked;
  /** Null until the presenter reveals it. Either text may be empty. */
  readonly result: { readonly rightAnswer: string; readonly explanation: string } | null;
}

export interface PredictionOwn {
  readonly guess: Guess | null;
  /** Null until the reveal, and without a right answer. */
  readonly isRight: boolean | null;
}

export interface PredictionMessage {
  readonly round: number;
  readonly guess: Guess;
}

/** A guess in words. */
export function guessText(question: Asked, guess: Guess): string {
  if (question.kind === "number") return `${guess} ${question.unit}`.replace(" %", "%").trim();
  const chosen = [guess].flat().map((index) => question.options[index]);
  return chosen.length === 0 ? NONE_OF_THEM : chosen.join(", ");
}
