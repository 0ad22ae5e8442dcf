/** Grades a prediction against the measured figure, and finds the misconception behind a wrong one. */

import type { FigureValue } from "../../../analysis/experiments/order.ts";
import { assert } from "../../../engine/base/index.ts";
import type { Gate, Guesses, Lesson, Misconception } from "./lesson.ts";

export interface Grade {
  readonly isRight: boolean;
  /** Prediction minus measurement; for a curve the mean distance, for a set the number of wrong picks, else 0 or 1. */
  readonly error: number;
}

export function grade(gate: Gate, guess: FigureValue, measured: FigureValue): Grade {
  switch (gate.kind) {
    case "number": {
      const error = Number(guess) - Number(measured);
      return { isRight: Math.abs(error) <= gate.tolerance, error };
    }
    case "choice":
      return { isRight: guess === measured, error: guess === measured ? 0 : 1 };
    case "pick": {
      const [picked, right] = [namesOf(guess), namesOf(measured)];
      const wrong = gate.options.filter(({ id }) => picked.includes(id) !== right.includes(id));
      return { isRight: wrong.length === 0, error: wrong.length };
    }
    case "curve": {
      const error = meanDistance(guess as readonly number[], measured as readonly number[]);
      return { isRight: error <= gate.tolerance, error };
    }
  }
}

/** The first of the lesson's misconceptions that matches the predictions, if any. */
export function misconceptionBehind(lesson: Lesson, guesses: Guesses): Misconception | undefined {
  return lesson.misconceptions.find(({ isBehind }) => isBehind(guesses));
}

function namesOf(value: FigureValue): readonly string[] {
  return Array.isArray(value) ? value.map(String) : [String(value)];
}

function meanDistance(one: readonly number[], other: readonly number[]): number {
  assert(one.length === other.length, "a curve has a height at every x of its gate");
  return one.reduce((sum, value, i) => sum + Math.abs(value - (other[i] ?? 0)), 0) / one.length;
}
