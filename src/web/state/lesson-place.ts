/**
 * The position in a lesson as URL parameters: `lesson=two-halves&step=run&guess=wait:200;writers:n3!n4`.
 *
 * Invariants
 * - parse(write(place)) equals the place.
 * - Lesson ids and predictions are opaque text here; only the lessons interpret them.
 */

import { parseName, splitOnce, writeName } from "./codec-words.ts";

export const LESSON_STEPS = ["predict", "run", "explain"] as const;
export type LessonStep = (typeof LESSON_STEPS)[number];

export interface LessonPlace {
  /** Null in the catalogue. */
  readonly id: string | null;
  /** Null where the lesson has not begun: it then opens its run. */
  readonly step: LessonStep | null;
  /** Predictions by figure; several names in one are separated by `!`. */
  readonly guesses: Readonly<Record<string, string>>;
}

export const CATALOGUE: LessonPlace = { id: null, step: null, guesses: {} };
const ALL = "all";

export const LESSON_KEYS: readonly string[] = ["lesson", "step", "guess"];

export function writeLesson(place: LessonPlace | undefined): readonly string[] {
  if (place === undefined) return [];
  const { id, step, guesses } = place;
  const guess = Object.entries(guesses).map(([figure, text]) => `${writeName(figure)}:${writeGuess(text)}`);
  return [
    `lesson=${id === null ? ALL : writeName(id)}`,
    ...(step === null ? [] : [`step=${step}`]),
    ...(guess.length === 0 ? [] : [`guess=${guess.join(";")}`]),
  ];
}

/** Undefined where the address names no lesson. */
export function parseLesson(fields: ReadonlyMap<string, string>): LessonPlace | undefined {
  const name = parseName(fields.get("lesson") ?? "");
  if (name === null) return undefined;
  const guesses = (fields.get("guess") ?? "").split(";").flatMap((part) => {
    const [figure, text] = splitOnce(part, ":");
    const id = parseName(figure);
    return id === null || text === undefined ? [] : [[id, text.split("!").map(parseName).join("!")] as const];
  });
  const step = LESSON_STEPS.find((known) => known === fields.get("step")) ?? null;
  return { id: name === ALL ? null : name, step, guesses: Object.fromEntries(guesses) };
}

function writeGuess(text: string): string {
  return text.split("!").map(writeName).join("!");
}
