/**
 * The state of a prediction, and what phones learn of it.
 *
 * Invariant: until the reveal, nothing that a phone gets depends on the right answer.
 */

import type { Part } from "#dashboard/state/display.ts";
import { isRightAnswer } from "../../../../questions/model/grade.ts";
import {
  type Asked,
  type Guess,
  guessText,
  type PredictionMessage,
  type PredictionOwn,
  type PredictionShared,
} from "../../../model/activities/prediction.ts";
import { fieldsOf } from "../../../model/protocol.ts";
import type { ActivityRules } from "../../../model/rules.ts";
import { OPTIONS_MAX, type SheetQuestion, valuesOf } from "../../../results/sheet.ts";
import { type Tally, tallyOf } from "../tally.ts";

export interface PredictionState {
  readonly round: number;
  readonly question: SheetQuestion | null;
  /** Parts of the presenter's page that would give the answer away. */
  readonly hide: readonly Part[];
  /** By student. */
  readonly guesses: Readonly<Record<number, Guess>>;
  readonly isRevealed: boolean;
  /** Until the reveal, so that students do not follow the majority. It holds for later questions too. */
  readonly hidesTally?: boolean;
  /** The `runKey` of the run that the question is about; null for one that is asked in the course. */
  readonly run?: string | null;
  /** Every tally of the class, oldest first, whichever run or chapter it is about. */
  readonly tallies?: readonly Tally[];
  /** Tallies that are not in the journal yet. */
  readonly unrecorded: readonly Tally[];
}

export const PREDICTION_RULES: ActivityRules<
  PredictionState,
  PredictionMessage,
  PredictionShared,
  PredictionOwn
> = {
  id: "prediction",
  initial: { round: 0, question: null, hide: [], guesses: {}, isRevealed: false, unrecorded: [] },
  parse(raw) {
    const { round, guess } = fieldsOf(raw);
    const isGuess = Array.isArray(guess)
      ? guess.length <= OPTIONS_MAX && guess.every(Number.isInteger)
      : Number.isFinite(guess);
    return typeof round === "number" && isGuess ? { round, guess: guess as Guess } : undefined;
  },
  receive(state, student, { round, guess }) {
    if (state.question === null || state.isRevealed || round !== state.round) return state;
    const valid = validGuess(state.question, guess);
    return valid === undefined ? state : { ...state, guesses: { ...state.guesses, [student]: valid } };
  },
  remove(state, student) {
    const { [student]: _removed, ...guesses } = state.guesses;
    return state.isRevealed ? state : { ...state, guesses };
  },
  shared({ round, question, isRevealed }) {
    if (question === null) return null;
    const result = { rightAnswer: rightAnswerText(question), explanation: question.explanation ?? "" };
    return { round, question: askedOf(question), result: isRevealed ? result : null };
  },
  own({ question, guesses, isRevealed }, student) {
    const guess = guesses[student] ?? null;
    return { guess, isRight: isRevealed && question !== null ? isRightAnswer(question, guess) : null };
  },
};

export function asked(
  state: PredictionState,
  question: SheetQuestion,
  hide: readonly Part[],
  run: string | null,
): PredictionState {
  return { ...state, round: state.round + 1, question, hide, run, guesses: {}, isRevealed: false };
}

/** Closes the question and keeps its tally. That is queued for the journal only if the question is about the open run. */
export function revealed(state: PredictionState, openRun: string): PredictionState {
  const { round, question, guesses, isRevealed, run = openRun, tallies = [], unrecorded } = state;
  if (question === null || isRevealed) return state;
  const tally = tallyOf(round, question, Object.values(guesses));
  return {
    ...state,
    isRevealed: true,
    tallies: [...tallies, tally],
    unrecorded: run === openRun ? [...unrecorded, tally] : unrecorded,
  };
}

function askedOf(question: SheetQuestion): Asked {
  if (question.kind !== "number")
    return { kind: question.kind, text: question.text, options: question.options };
  const { kind, text, min, max, step, unit } = question;
  return { kind, text, min, max, step, unit };
}

export function rightAnswerText(question: SheetQuestion): string {
  if (question.kind === "some" && question.isNoneRight) return guessText(question, []);
  if (question.kind !== "number")
    return question.right
      .map((index) => question.options[index])
      .join(question.kind === "one" ? " or " : ", ");
  if (question.right === null) return "";
  const { value, tolerance } = question.right;
  return `${guessText(question, value)}${tolerance > 0 ? ` (± ${tolerance})` : ""}`;
}

/** A number is put on the question's steps, so that it falls into exactly one bar. */
function validGuess(question: SheetQuestion, guess: Guess): Guess | undefined {
  if (question.kind === "number") {
    const { min, max, step } = question;
    if (typeof guess !== "number" || guess < min || guess > max) return undefined;
    const steps = Math.min(valuesOf(question) - 1, Math.round((guess - min) / step));
    return Number((min + steps * step).toPrecision(12));
  }
  const isOption = (index: number): boolean => question.options[index] !== undefined;
  if (typeof guess === "number") return question.kind === "one" && isOption(guess) ? guess : undefined;
  const chosen = [...new Set(guess)].sort((a, b) => a - b);
  return question.kind === "some" && chosen.every(isOption) ? chosen : undefined;
}
