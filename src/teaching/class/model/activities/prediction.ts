/** What presenter and phones exchange about a prediction. */

/** An option's index, the indices of any number of options, or a number. */
export type Guess = number | readonly number[];

/** A question without its right answer. */
export type Asked = { readonly text: string } & (
  | { readonly kind: "one" | "some"; readonly options: readonly string[] }
  | {
      readonly kind: "number";
      readonly min: number;
      readonly max: number;
      readonly step: number;
      readonly unit: string;
    }
);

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

/** The empty choice, which every multiple-choice question offers after its options. */
export const NONE_OF_THEM = "none of them";

/** A guess in words. */
export function guessText(question: Asked, guess: Guess): string {
  if (question.kind === "number") return `${guess} ${question.unit}`.replace(" %", "%").trim();
  const chosen = [guess].flat().map((index) => question.options[index]);
  return chosen.length === 0 ? NONE_OF_THEM : chosen.join(", ");
}
