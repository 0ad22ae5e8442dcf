/**
 * The lesson that a link of a release up to 0.7.0 names: `lesson=two-halves&step=run&guess=wait:200;writers:n3!n4`.
 * Such a link opens the course, which knows the lesson's section and can read the guesses.
 */

import { parseName, splitOnce, writeName } from "../codec-words.ts";
import { guardEnd } from "../link-repair.ts";

export interface LessonLink {
  readonly id: string;
  /** By question; several names in one guess are separated by `!`. */
  readonly guesses: Readonly<Record<string, string>>;
  /** The link without its lesson, if it describes a run. */
  readonly run?: string;
}

/** `step` means nothing any more. */
export const LESSON_KEYS: readonly string[] = ["lesson", "step", "guess"];

export function writeLessonLink({ id, guesses, run }: LessonLink): string {
  const guess = Object.entries(guesses).map(
    ([question, text]) => `${writeName(question)}:${text.split("!").map(writeName).join("!")}`,
  );
  const start = run === undefined ? "#/course?" : run.replace(/&?$/, "&");
  return guardEnd(`${start}lesson=${writeName(id)}${guess.length === 0 ? "" : `&guess=${guess.join(";")}`}`);
}

/** Undefined where the link names no lesson. `lesson=all` only had the list open beside the run. */
export function parseLessonLink(fields: ReadonlyMap<string, string>): LessonLink | undefined {
  const id = parseName(fields.get("lesson") ?? "");
  if (id === null || id === "all") return undefined;
  const guesses = (fields.get("guess") ?? "").split(";").flatMap((part) => {
    const [name, text] = splitOnce(part, ":");
    const question = parseName(name);
    return question === null || text === undefined
      ? []
      : [[question, text.split("!").map(parseName).join("!")] as const];
  });
  return { id, guesses: Object.fromEntries(guesses) };
}

/** A saved run, a quiz or a slide may have been stored while a lesson was open. Its link means the run. */
export function withoutLesson(hash: string): string {
  return hash.startsWith("#/run/") ? hash.replace(/&(?:lesson|step|guess)=[^&]*/g, "") : hash;
}
