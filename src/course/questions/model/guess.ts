/** Converts answers to and from guesses: the text that a field holds, and that progress and links store. */

import { type Answer, type ChoiceQuestion, isChoice, type Question } from "./question.ts";

const idsOf = ({
  options,
  ids = options.map((_, index) => String(index)),
}: ChoiceQuestion): readonly string[] => ids;

export function writeGuess(question: Question, answer: NonNullable<Answer>): string {
  const parts = [answer].flat();
  return (isChoice(question) ? parts.map((index) => idsOf(question)[index]) : parts).join("!");
}

/** Null where the text is no answer to this question, as is a number outside its scale. */
export function readGuess(question: Question, text: string | undefined): Answer {
  if (text === undefined) return null;
  const parts = text === "" ? [] : text.split("!");
  const values = parts.map((part) => (isChoice(question) ? idsOf(question).indexOf(part) : Number(part)));
  const [min, max] = isChoice(question) ? [0, question.options.length - 1] : [question.min, question.max];
  if (!values.every((value) => value >= min && value <= max)) return null;
  if (question.kind === "some") return values;
  if (question.kind === "curve") return values.length === question.x.values.length ? values : null;
  return values.length === 1 ? (values[0] ?? null) : null;
}
