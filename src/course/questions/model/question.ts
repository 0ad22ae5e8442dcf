/** A question with its right answer, as a chapter's prediction, a quiz and the live class ask it. */

export interface ChoiceQuestion {
  /** `one`: a single option is chosen. `some`: any number of them. */
  readonly kind: "one" | "some";
  readonly text: string;
  readonly options: readonly string[];
  /** Indices of the correct options; empty if the teacher marked none. */
  readonly right: readonly number[];
  /** The empty choice is the correct answer. Only for `some`, with no correct option. */
  readonly isNoneRight?: true;
  /** What a stored guess calls each option, if not its index. */
  readonly ids?: readonly string[];
  /** The options' indices as they are shown, if not in their own order. */
  readonly order?: readonly number[];
}

interface Scale {
  readonly min: number;
  readonly max: number;
  readonly step: number;
  readonly unit: string;
}

export interface NumberQuestion extends Scale {
  readonly kind: "number";
  readonly text: string;
  /** `tolerance` is the largest error that counts as correct. */
  readonly right: { readonly value: number; readonly tolerance: number } | null;
}

/** The reader draws a height for each value of x. A quiz's code and a phone cannot hold such an answer. */
export interface CurveQuestion extends Scale {
  readonly kind: "curve";
  readonly text: string;
  readonly x: { readonly title: string; readonly values: readonly number[] };
  /** `tolerance` is the largest mean distance that counts as correct. */
  readonly right: { readonly heights: readonly number[]; readonly tolerance: number };
}

export type Question = ChoiceQuestion | NumberQuestion | CurveQuestion;

/** The index of the chosen option, several indices, a number, or the heights of a curve; null if unanswered. */
export type Answer = number | readonly number[] | null;

/** The empty choice, which every multiple-choice question offers after its options. */
export const NONE_OF_THEM = "none of them";

export function isChoice(question: Question): question is ChoiceQuestion {
  return question.kind === "one" || question.kind === "some";
}

/** The options in the order in which they are shown. */
export function listOptions({
  options,
  order = [...options.keys()],
}: ChoiceQuestion): readonly { readonly index: number; readonly text: string }[] {
  return order.map((index) => ({ index, text: options[index] ?? "" }));
}

/** An answer as a person says it; null where there is none. */
export function describeAnswer(question: Question, answer: Answer): string | null {
  if (answer === null) return null;
  const parts = [answer].flat();
  if (!isChoice(question)) return `${parts.join(", ")} ${question.unit}`.trim();
  return parts.length === 0 ? NONE_OF_THEM : parts.map((index) => question.options[index]).join(", ");
}

export function describeRightAnswer(question: Question): string | null {
  if (isChoice(question)) return describeAnswer(question, question.right);
  return describeAnswer(
    question,
    question.kind === "curve" ? question.right.heights : (question.right?.value ?? null),
  );
}
