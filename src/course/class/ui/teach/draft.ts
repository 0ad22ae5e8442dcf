/** Converts between a question and its form fields. An incomplete form gives a message that says what is missing. */

import {
  type ChoiceQuestion,
  listOptions,
  NONE_OF_THEM,
  type NumberQuestion,
} from "../../../questions/model/question.ts";
import { isRange, OPTIONS_MAX, type Sheet, type SheetQuestion } from "../../results/sheet.ts";
import type { Bench, DraftQuestion } from "./bench-store.ts";

export const NEW_QUESTION: Omit<DraftQuestion, "atUs"> = {
  kind: "one",
  text: "",
  options: "",
  min: "0",
  max: "100",
  step: "1",
  unit: "",
  right: "",
  tolerance: "0",
};

type Made<T> = { readonly ok: true; readonly value: T } | { readonly ok: false; readonly error: string };

/** Builds the sheet in time order, or returns the error of the first incomplete question. */
export function sheetOf({
  title,
  intro = "",
  questions,
}: Pick<Bench, "title" | "questions"> & Partial<Pick<Bench, "intro">>): Made<Sheet> {
  const made: SheetQuestion[] = [];
  for (const [i, draft] of questions.entries()) {
    const question = questionOf(draft);
    if (!question.ok) return { ok: false, error: `Question ${i + 1}: ${question.error}` };
    made.push(question.value);
  }
  if (made.length === 0) return { ok: false, error: "Add a question first." };
  const given = intro.trim() === "" ? {} : { intro: intro.trim() };
  return {
    ok: true,
    value: { title: title.trim(), ...given, questions: made.sort((a, b) => a.atUs - b.atUs) },
  };
}

/** How long students watch between a question and its explanation, unless the teacher chooses a moment. */
const WATCH_US = 3_000_000;

/** The longest that a new question makes students wait for its explanation, in real time. */
const WAIT_US = 30_000_000;

export function newQuestion(atUs: number, speed: number): DraftQuestion {
  const watchUs = Math.round(WAIT_US * speed);
  return { ...NEW_QUESTION, atUs, ...(watchUs < WATCH_US && { explainAtUs: atUs + watchUs }) };
}

export function explainAtUsOf({ atUs, explainAtUs }: DraftQuestion): number {
  return explainAtUs === undefined || explainAtUs < atUs ? atUs + WATCH_US : explainAtUs;
}

export function questionOf(draft: DraftQuestion): Made<SheetQuestion> {
  const asked = askedOf(draft);
  const explanation = draft.explanation?.trim();
  if (!asked.ok || !explanation) return asked;
  return { ok: true, value: { ...asked.value, explanation, explainAtUs: explainAtUsOf(draft) } };
}

const NONE_IS_RIGHT = new RegExp(`^\\*\\s*${NONE_OF_THEM}$`, "i");

function askedOf(draft: DraftQuestion): Made<SheetQuestion> {
  const { kind, atUs } = draft;
  const text = draft.text.trim();
  if (text === "") return { ok: false, error: "enter the question text." };
  if (kind === "number") return numberOf(draft, text);
  const typed = draft.options.split("\n").flatMap((line) => line.trim() || []);
  // Every multiple-choice question offers the empty choice, so its line only marks it as correct.
  const lines = typed.filter((line) => kind === "one" || !NONE_IS_RIGHT.test(line));
  const isNoneRight = lines.length < typed.length;
  const options = lines.map((line) => line.replace(/^\*\s*/, "").trim()).filter(Boolean);
  if (options.length < 2) return { ok: false, error: "enter at least two answers, one per line." };
  if (options.length > OPTIONS_MAX)
    return { ok: false, error: `at most ${OPTIONS_MAX} answers are allowed.` };
  const right = lines.flatMap((line, i) => (line.startsWith("*") ? i : []));
  if (isNoneRight && right.length > 0)
    return { ok: false, error: `mark either “${NONE_OF_THEM}” or other answers.` };
  return { ok: true, value: { kind, atUs, text, options, right, ...(isNoneRight && { isNoneRight }) } };
}

function numberOf(draft: DraftQuestion, text: string): Made<SheetQuestion> {
  const [min, max, step] = [draft.min, draft.max, draft.step].map(toNumber);
  if (min === undefined || max === undefined || step === undefined || !isRange({ min, max, step }))
    return { ok: false, error: "enter an ascending range with at most 10,000 steps." };
  const value = toNumber(draft.right);
  const tolerance = toNumber(draft.tolerance) ?? 0;
  if (draft.right.trim() !== "" && value === undefined)
    return { ok: false, error: `“${draft.right}” is not a number.` };
  const right = value === undefined ? null : { value, tolerance };
  const { atUs, unit } = draft;
  return { ok: true, value: { kind: "number", atUs, text, min, max, step, unit: unit.trim(), right } };
}

/** With a point or a comma; undefined where it is no number. */
function toNumber(text: string): number | undefined {
  const value = text.trim() === "" ? Number.NaN : Number(text.trim().replace(",", "."));
  return Number.isFinite(value) ? value : undefined;
}

/** A question as it can be edited again. */
export function draftOf(question: SheetQuestion): DraftQuestion {
  const { kind, atUs, text, explanation, explainAtUs = atUs } = question;
  const head = { ...NEW_QUESTION, kind, atUs, text, ...(explanation && { explanation, explainAtUs }) };
  if (kind !== "number") {
    const options = question.options.map((option, i) => `${question.right.includes(i) ? "* " : ""}${option}`);
    if (question.isNoneRight) options.push(`* ${NONE_OF_THEM}`);
    return { ...head, options: options.join("\n") };
  }
  const [min, max, step] = [question.min, question.max, question.step].map(String) as [
    string,
    string,
    string,
  ];
  const { unit, right } = question;
  const solution = right === null ? {} : { right: String(right.value), tolerance: String(right.tolerance) };
  return { ...head, min, max, step, unit, ...solution };
}

/** A chapter's question for a class. Its options are in the order in which the chapter shows them. */
export function draftOfPrediction(
  question: ChoiceQuestion | NumberQuestion,
  moment: Pick<SheetQuestion, "atUs" | "explanation" | "explainAtUs">,
): DraftQuestion {
  if (question.kind === "number") return draftOf({ ...question, ...moment });
  const shown = listOptions(question);
  const right = shown.flatMap(({ index }, place) => (question.right.includes(index) ? place : []));
  // An option is one line of the form.
  const options = shown.map(({ text }) => text.replaceAll("\n", " "));
  return draftOf({ ...question, ...moment, options, right });
}
