/**
 * A sheet of questions that a teacher places on a run, as it travels in a link: `ask=1.3;title~..;question~..`.
 *
 * The title may be followed by `:` and an introduction; only such a sheet is written as version 2.
 *
 * One question is `seconds:kind:text:answers`, where the answers of `one` (of several) and `some` (of them) are options
 * with a star before the right ones, `n1/*n2/n3`, and those of `number` a range, `0/100/1/ms`, with the right value and
 * how far off still counts after it: `0/500/10/ms*180/20`. An explanation follows as `:seconds:text`; only a sheet that has one is
 * written as version 3. Two stars after the options of `some`, `n1/n2**`, say that none of them is right, and need version 4.
 *
 * Invariants
 * - read(write(sheet)) equals the sheet.
 * - Questions keep their places: one that is damaged leaves null in its place, and the others can still be read.
 */

import type { Parsed } from "#dashboard/state/input-codec.ts";
import { parseSeconds, writeSeconds } from "#dashboard/state/virtual-time.ts";
import type { ChoiceQuestion, NumberQuestion } from "../../questions/model/question.ts";
import { readParts, readWords, seal, writeParts, writeWords } from "./checked-parts.ts";

/** Either both fields are set or neither is. */
interface Explained {
  /** Shown with the right answer, after the run has played on from the question. */
  readonly explanation?: string;
  /** The run pauses here to show the explanation. It is never before the question. */
  readonly explainAtUs?: number;
}

/** The run pauses at `atUs` until the question is answered. */
export type SheetQuestion = (ChoiceQuestion | NumberQuestion) & Explained & { readonly atUs: number };

export interface Sheet {
  readonly title: string;
  /** What the students need to know for all questions. Left out when empty. */
  readonly intro?: string;
  readonly questions: readonly SheetQuestion[];
}

const SHEET_VERSION = 4;
export const QUESTIONS_MAX = 12;
export const OPTIONS_MAX = 10;
/** Values a number question can have; more make the codes long and the histogram empty. */
const STEPS_MAX = 10_000;

export function writeSheet({ title, intro, questions }: Sheet): string {
  const head = intro ? `${writeWords(title)}:${writeWords(intro)}` : writeWords(title);
  const plainVersion = intro ? 2 : 1;
  const explainedVersion = questions.some(({ explanation }) => explanation) ? 3 : plainVersion;
  const version = questions.some((question) => "isNoneRight" in question) ? SHEET_VERSION : explainedVersion;
  return writeParts(version, [head, ...questions.map(writeQuestion)]);
}

/** Null stands for a question that is damaged. */
export interface ReadSheet {
  /** Null where title and introduction are damaged. */
  readonly title: string | null;
  readonly intro?: string;
  readonly questions: readonly (SheetQuestion | null)[];
}

export function readSheet(text: string): Parsed<ReadSheet> {
  const parts = readParts(SHEET_VERSION, text);
  if (!parts.ok) return { ok: false, error: `The questions in this link cannot be read: ${parts.error}.` };
  const [head = null, ...questions] = parts.value;
  const read = questions.slice(0, QUESTIONS_MAX).map((part) => (part === null ? null : readQuestion(part)));
  const [title = null, intro] = head?.split(":").map(readWords) ?? [];
  return { ok: true, value: { title, ...(intro && { intro }), questions: read } };
}

/** The sheet, where nothing of it is damaged; otherwise a sentence that says what is. */
export function wholeSheet({ title, intro, questions }: ReadSheet): Parsed<Sheet> {
  const whole = questions.flatMap((question) => question ?? []);
  if (questions.length === 0)
    return { ok: false, error: "This link contains no questions; it may have been cut off." };
  if (whole.length === questions.length)
    // Codes are sealed with the title too, so the teacher could not read one made without it.
    return title === null
      ? { ok: false, error: "The title is damaged: part of the link was altered." }
      : { ok: true, value: { title, ...(intro && { intro }), questions: whole } };
  const damaged = questions.flatMap((question, i) => (question === null ? i + 1 : []));
  const which =
    damaged.length === 1
      ? `Question ${damaged[0]} of ${questions.length} is`
      : `Questions ${damaged.join(", ")} of ${questions.length} are`;
  return { ok: false, error: `${which} damaged: part of the link was altered or cut off.` };
}

/**
 * A checksum of the sheet, with a collision probability of 1 in 32^`length`. It excludes explanations, so a teacher
 * can add them to questions that the class has already answered.
 */
export function sheetSeal(sheet: Sheet, length: number, more = ""): string {
  const questions = sheet.questions.map(
    ({ explanation: _text, explainAtUs: _atUs, ...question }) => question,
  );
  return seal(`${writeSheet({ ...sheet, questions })} ${more}`, length);
}

/** How many different values an answer to a number question can have. */
export function valuesOf({ min, max, step }: NumberQuestion): number {
  return Math.floor((max - min) / step + 1e-9) + 1;
}

function writeQuestion(question: SheetQuestion): string {
  const { kind, atUs, text, explanation, explainAtUs = atUs } = question;
  const answers = kind === "number" ? writeRange(question) : writeOptions(question);
  const explained = explanation ? `:${writeSeconds(explainAtUs)}:${writeWords(explanation)}` : "";
  return `${writeSeconds(atUs)}:${kind}:${writeWords(text)}:${answers}${explained}`;
}

function writeOptions({ options, right, isNoneRight }: ChoiceQuestion): string {
  return (
    options.map((option, i) => `${right.includes(i) ? "*" : ""}${writeWords(option)}`).join("/") +
    (isNoneRight ? "**" : "")
  );
}

function writeRange({ min, max, step, unit, right }: NumberQuestion): string {
  const range = `${min}/${max}/${step}/${writeWords(unit)}`;
  return right === null ? range : `${range}*${right.value}/${right.tolerance}`;
}

function readQuestion(part: string): SheetQuestion | null {
  const fields = part.split(":");
  const question = readAsked(fields);
  const [seconds = "", words] = fields.slice(4);
  if (question === null || !words) return question;
  const explainAtUs = Math.max(question.atUs, parseSeconds(seconds) ?? 0);
  return { ...question, explanation: readWords(words), explainAtUs };
}

function readAsked([seconds = "", kind, words = "", answers = ""]: readonly string[]): SheetQuestion | null {
  const atUs = parseSeconds(seconds);
  if (atUs === null) return null;
  const text = readWords(words);
  if (kind === "number") return readRange({ kind, atUs, text }, answers);
  if (kind !== "one" && kind !== "some") return null;
  const isNoneRight = kind === "some" && answers.endsWith("**");
  const written = (isNoneRight ? answers.slice(0, -2) : answers).split("/").slice(0, OPTIONS_MAX);
  const options = written.map((option) => readWords(option.replace(/^\*/, "")));
  return {
    kind,
    atUs,
    text,
    options,
    right: written.flatMap((option, i) => (option[0] === "*" ? i : [])),
    ...(isNoneRight && { isNoneRight }),
  };
}

function readRange(
  head: Pick<SheetQuestion & NumberQuestion, "kind" | "atUs" | "text">,
  answers: string,
): SheetQuestion | null {
  const [range = "", solution] = answers.split("*");
  const [min = Number.NaN, max = Number.NaN, step = Number.NaN] = range.split("/").slice(0, 3).map(Number);
  const [value = Number.NaN, tolerance = 0] = (solution ?? "").split("/").map(Number);
  const right = solution === undefined || !Number.isFinite(value) ? null : { value, tolerance };
  const question = { ...head, min, max, step, unit: readWords(range.split("/")[3] ?? ""), right };
  return isRange(question) ? question : null;
}

/** Whether there are values to choose from, and not too many. */
export function isRange({ min, max, step }: Pick<NumberQuestion, "min" | "max" | "step">): boolean {
  return Number.isFinite(min) && max > min && step > 0 && (max - min) / step < STEPS_MAX;
}
