/**
 * Converts a teacher's questions to a lesson, so that they use the same inputs (sliders, options, picking in the
 * picture), and converts the input values back to answers.
 */

import type { Answer } from "../../../../web/state/teach/result-code.ts";
import type { Question, Sheet } from "../../../../web/state/teach/sheet.ts";
import type { Gate, Lesson, Text } from "../../../lessons/model/lesson.ts";
import { readGuess } from "../../../lessons/ui/guess.ts";

const same = (text: string): Text => ({ en: text, de: text });

export function lessonOf({ title, questions }: Sheet): Lesson {
  const nothing = same("");
  return {
    id: "class",
    number: 0,
    minutes: 0,
    after: [],
    title: same(title),
    question: nothing,
    setting: nothing,
    run: { scenario: "", seed: 0, fromUs: 0, untilUs: 0, speed: 1, page: "stage" },
    captions: [],
    gates: questions.map(gateOf),
    figures: Object.fromEntries(questions.map((question, i) => [figureOf(i), figure(question)])),
    seeds: [],
    explanation: [],
    misconceptions: [],
    variations: [],
    elixir: { code: "", text: nothing },
  };
}

function figureOf(place: number): string {
  return `question ${place + 1}`;
}

function figure(question: Question): Lesson["figures"][string] {
  const unit = question.kind === "number" ? question.unit : "";
  return { title: same(question.text), unit, band: { is: [] } };
}

function gateOf(question: Question, place: number): Gate {
  const head = { figure: figureOf(place), question: same(question.text) };
  if (question.kind === "number") {
    const { min, max, step } = question;
    return { ...head, kind: "number", min, max, step, tolerance: 0 };
  }
  const options = question.options.map((text, i) => ({ id: String(i), target: text, text: same(text) }));
  return { ...head, kind: question.kind === "one" ? "choice" : "pick", options };
}

/** What a field holds, as an answer; undefined while it holds none. */
export function answerOf(gate: Gate, text: string | undefined): Answer | undefined {
  const value = readGuess(gate, text);
  if (value === undefined) return undefined;
  return Array.isArray(value) ? value.map(Number) : Number(value);
}
