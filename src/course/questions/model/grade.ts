/** Grades an answer against the right one. */

import type { Answer, Question } from "./question.ts";

export interface Grade {
  readonly isRight: boolean;
  /** The answer minus the right number; for a curve the mean distance, and for a choice the number of wrong picks. */
  readonly error: number;
}

/** In floating point, 0.4 - 0.3 is slightly more than 0.1. */
const ROUNDING = 1e-9;

/** Null where there is no answer, or where no right one is known. */
export function gradeAnswer(question: Question, answer: Answer): Grade | null {
  if (answer === null || question.right === null) return null;
  const given = [answer].flat();
  const within = (error: number, tolerance: number): Grade => ({
    isRight: Math.abs(error) <= tolerance + ROUNDING,
    error,
  });
  if (question.kind === "number")
    return within(Number(answer) - question.right.value, question.right.tolerance);
  if (question.kind === "curve") {
    const { heights, tolerance } = question.right;
    const distance = heights.reduce((sum, height, i) => sum + Math.abs(height - (given[i] ?? 0)), 0);
    return within(distance / heights.length, tolerance);
  }
  const { kind, options, right, isNoneRight } = question;
  if (right.length === 0 && !isNoneRight) return null;
  // For one of several, each option that is marked is a right one.
  if (kind === "one") return within(right.includes(given[0] ?? -1) ? 0 : 1, 0);
  return within(options.filter((_, index) => given.includes(index) !== right.includes(index)).length, 0);
}

export function isRightAnswer(question: Question, answer: Answer): boolean | null {
  return gradeAnswer(question, answer)?.isRight ?? null;
}
