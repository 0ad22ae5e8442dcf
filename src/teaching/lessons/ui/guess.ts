/** Converts predictions to and from the text kept in links and stores. An unanswered question (gate) has no text. */
import type { FigureValue } from "../../../analysis/experiments/order.ts";
import type { CurveGate, Gate, Guesses, Lesson, NumberGate } from "../model/lesson.ts";

export function writeGuess(value: FigureValue): string {
  return Array.isArray(value) ? value.join("!") : String(value);
}

/** Undefined where the text is no answer to this gate, as is a number outside its scale. */
export function readGuess(gate: Gate, text: string | undefined): FigureValue | undefined {
  if (text === undefined) return undefined;
  const parts = text === "" ? [] : text.split("!");
  switch (gate.kind) {
    case "number":
      return text !== "" && isOnScale(gate, Number(text)) ? Number(text) : undefined;
    case "choice":
      return gate.options.some(({ id }) => id === text) ? text : undefined;
    case "pick":
      return parts.every((part) => gate.options.some(({ id }) => id === part)) ? parts : undefined;
    case "curve": {
      const heights = parts.map(Number);
      const isCurve =
        heights.length === gate.x.values.length && heights.every((height) => isOnScale(gate, height));
      return isCurve ? heights : undefined;
    }
  }
}

function isOnScale({ min, max }: NumberGate | CurveGate, value: number): boolean {
  return value >= min && value <= max;
}

export function readGuesses(lesson: Lesson, texts: Readonly<Record<string, string>>): Guesses {
  const read = lesson.gates.map((gate) => [gate.figure, readGuess(gate, texts[gate.figure])] as const);
  return Object.fromEntries(read.filter(([, value]) => value !== undefined)) as Guesses;
}
