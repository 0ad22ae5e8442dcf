/**
 * Extracts result codes from pasted text, such as a chat log, and tallies the answers.
 *
 * Invariants
 * - Every code counts, however many share a line. Its name may stand before it, after it, or on the line above or below.
 * - No line is lost: it gives a code or a name, or it is listed with what is wrong. Only blank lines and time stamps say nothing.
 */

/**
 * The code of [a quiz](docs/teaching.md#ask-a-class) holds the answers, an id of the questions and check characters. It has
 * no letters I, L, O and U. Lower case, and spaces instead of hyphens, are accepted.
 *
 * | pasted text | where the name is |
 * |---|---|
 * | `Ana: CODE, Ben: CODE` | before each code |
 * | `CODE Ana` | after the code |
 * | `Ana`, then `CODE` on the next line, or the other way round throughout | on the neighbouring line |
 * | `26.12.26, 10:31 - Ana: CODE`, or `10:31:22 From Ana to Everyone:` above the code | the sender, without the time stamp |
 *
 * The same name with the same code counts once. Two equal codes without a name count as two students, and one name with
 * two different codes gives two rows. When the answers are copied for a spreadsheet, a cell that would be read as a formula
 * gets a leading apostrophe.
 *
 * @format Quiz codes
 */

import { normaliseText } from "#beam/base/index.ts";
import type { Parsed } from "#dashboard/state/input-codec.ts";
import { isRightAnswer } from "../../questions/model/grade.ts";
import type { Answer, ChoiceQuestion } from "../../questions/model/question.ts";
import { GROUP_LENGTH, meantLetters } from "./letters.ts";
import { codeBeginning, groupsOf, readCode } from "./result-code.ts";
import { type Sheet, type SheetQuestion, valuesOf } from "./sheet.ts";

export interface Student {
  readonly line: number;
  /** Empty where the code came without one. */
  readonly name: string;
  readonly answers: readonly Answer[];
}

export interface Misread {
  readonly line: number;
  readonly text: string;
  /** Half a sentence, after "line 3:". */
  readonly why: string;
}

export interface ClassList {
  readonly students: readonly Student[];
  readonly misread: readonly Misread[];
  /** Codes that were sent before under the same name. */
  readonly repeated: number;
}

interface Line {
  readonly line: number;
  readonly text: string;
  readonly codes: readonly FoundCode[];
}

/** Direction marks and zero-width spaces, which chat programs put around names and time stamps. */
const INVISIBLE = /[\u00AD\u200B\u200E\u200F\u202A-\u202E\u2060-\u2069\uFEFF]/g;

export function readClass(sheet: Sheet, pasted: string): ClassList {
  const findCodes = codeFinder(sheet);
  const lines = normaliseText(pasted)
    .replace(INVISIBLE, "")
    .normalize("NFC")
    .split("\n")
    .map((text, i): Line => ({ line: i + 1, text: text.trim(), codes: findCodes(text.trim()) }))
    .filter(({ text, codes }) => codes.length > 0 || (hasTimeStamp(text) ? nameBefore(text) : text) !== "");
  const { names, nameLines } = findNames(lines);
  const students: Student[] = [];
  const misread: Misread[] = [];
  const seen = new Set<string>();
  let repeated = 0;
  for (const [i, { line, text, codes }] of lines.entries()) {
    if (codes.length === 0 && !nameLines.has(i)) misread.push({ line, text, why: "it contains no code" });
    for (const [k, { start, end, answers }] of codes.entries()) {
      const name = names[i]?.[k] ?? "";
      if (!answers.ok) {
        const isWholeLine = codes.length === 1 && text.includes(name);
        const code = text.slice(start, end);
        misread.push({
          line,
          text: isWholeLine ? text : name ? `${name}: ${code}` : code,
          why: answers.error,
        });
        continue;
      }
      const key = JSON.stringify([name.toLowerCase(), answers.value]);
      if (name !== "" && seen.has(key)) repeated++;
      else students.push({ line, name, answers: answers.value });
      seen.add(key);
    }
  }
  return { students, misread, repeated };
}

/** The name for each code of each line, and the indices of lines that only gave a name. */
function findNames(lines: readonly Line[]): {
  readonly names: readonly (readonly string[])[];
  readonly nameLines: ReadonlySet<number>;
} {
  const nameLines = new Set<number>();
  const nameOn = (i: number): string => (lines[i]?.codes.length === 0 ? nameAlone(lines[i].text) : "");
  const first = lines.findIndex(({ codes }) => codes.length > 0);
  const areBelow =
    nameOn(first - 1) === "" && lines.every(({ codes }, i) => codes.length === 0 || nameOn(i + 1) !== "");
  /** The header of the chat message that is being read. */
  let header: { readonly index: number; readonly name: string } | undefined;
  const names = lines.map(({ text, codes }, i) => {
    if (hasTimeStamp(text)) {
      const lead = text.slice(0, codes[0]?.start);
      header = nameBefore(lead) === "" ? header : { index: i, name: nameBefore(lead) };
    }
    if (codes.length === 0) return [];
    const own = namesOnLine(text, codes);
    const isNamed =
      own[0] !== "" && (header === undefined || header.index === i || looksLikeName(own[0] ?? ""));
    const neighbour = areBelow ? i + 1 : i - 1;
    // Within two lines of a header, a short line is more likely a greeting than another name.
    const isHeader = header !== undefined && (header.index >= i - 2 || nameOn(neighbour) === "");
    const from = isHeader && header !== undefined ? header : { index: neighbour, name: nameOn(neighbour) };
    if (isHeader || (!isNamed && from.name !== "")) nameLines.add(from.index);
    if (isNamed && header?.index !== i) header = undefined;
    return isNamed ? own : own.map((name, k) => (k > 0 && name !== own[0] ? name : from.name || name));
  });
  return { names, nameLines };
}

/** Names stand before their codes, unless the line starts with a code. A code without one shares the name before it. */
function namesOnLine(text: string, codes: readonly FoundCode[]): readonly string[] {
  const gaps = codes.map(({ start }, k) => text.slice(codes[k - 1]?.end ?? 0, start));
  const tail = text.slice(codes.at(-1)?.end);
  const areAfter = nameBefore(gaps[0] ?? "") === "" && nameAlone(tail) !== "";
  if (areAfter) return [...gaps.slice(1), tail].map(nameAlone);
  let last = "";
  return gaps.map((gap) => {
    last = nameBefore(gap.replace(/^\s*(?:and|und|or|oder)\s*$/, "")) || last;
    return last;
  });
}

export interface Bar {
  readonly label: string;
  readonly count: number;
  /** Null where the teacher has named no right answer. */
  readonly isRight: boolean | null;
}

const BARS_MAX = 10;

/** How often each answer was given; numbers in about ten ranges, split so that each is wholly right or wholly wrong. */
export function barsOf(question: SheetQuestion, answers: readonly Answer[]): readonly Bar[] {
  if (question.kind !== "number") return choiceBars(question, answers);
  const { min, step } = question;
  const count = valuesOf(question);
  const wide = Math.ceil(count / BARS_MAX);
  const values = Array.from({ length: count }, (_, i) => Number((min + i * step).toPrecision(12)));
  const marks = values.map((value) => isRightAnswer(question, value));
  const starts = values.flatMap((_, i) =>
    i === 0 || marks[i] !== marks[i - 1] || (i % wide === 0 && !marks[i]) ? i : [],
  );
  return starts.map((start, i) => {
    const [from = min, to = min] = [values[start], values[(starts[i + 1] ?? count) - 1]];
    const isIn = (answer: Answer): boolean => typeof answer === "number" && answer >= from && answer <= to;
    return {
      label: from === to ? `${from}` : `${from} – ${to}`,
      count: answers.filter(isIn).length,
      isRight: marks[start] ?? null,
    };
  });
}

function choiceBars(question: ChoiceQuestion, answers: readonly Answer[]): readonly Bar[] {
  const bars = question.options.map((label, i) => ({
    label,
    count: answers.filter((answer) => answer === i || (Array.isArray(answer) && answer.includes(i))).length,
    isRight: question.right.length === 0 && !question.isNoneRight ? null : question.right.includes(i),
  }));
  if (question.kind === "one") return bars;
  const count = answers.filter((answer) => Array.isArray(answer) && answer.length === 0).length;
  return [...bars, { label: "none of them", count, isRight: isRightAnswer(question, []) }];
}

// Finds every result code in one line of text, readable or not.

interface FoundCode {
  readonly start: number;
  readonly end: number;
  readonly answers: Parsed<readonly Answer[]>;
}

/** Finds codes whose first group is misread or belongs to other questions. */
const HYPHENATED = /(?<![\p{L}\d-])[0-9A-Za-z]{3,5}(?:[-‐-―−][0-9A-Za-z]{3,5})+(?![\p{L}\d-])/gu;

/** Returns a function that lists the codes of a line from left to right. */
function codeFinder(sheet: Sheet): (line: string) => readonly FoundCode[] {
  const beginning = codeBeginning(sheet);
  const count = groupsOf(sheet);
  const whole = new RegExp(`[0-9A-Z]{4}(?:[^0-9A-Z]{0,3}[0-9A-Z]{4}){${count - 1}}`, "iy");
  const partial = new RegExp(`[0-9A-Z]+(?:[-‐-―− ][0-9A-Z]+){0,${count - 1}}`, "iy");
  const read = (start: number, text: string): FoundCode => ({
    start,
    end: start + text.length,
    answers: readCode(sheet, splitGroups(text).slice(0, count)),
  });
  return (line) => {
    // Only ASCII is mapped: "ß" in capitals is longer, which would shift every index after it.
    const letters = line.replace(/[a-z]+/gi, meantLetters);
    const starts = [...letters.matchAll(new RegExp(beginning, "g"))].map(({ index }) => index);
    const taken = new Uint8Array(line.length);
    const codes: FoundCode[] = [];
    const take = (code: FoundCode): void => {
      if (taken.subarray(code.start, code.end).includes(1)) return;
      taken.fill(1, code.start, code.end);
      codes.push(code);
    };
    for (const start of starts) {
      const text = matchAt(whole, line, start);
      const code = text === "" ? undefined : read(start, text);
      if (code?.answers.ok) take(code);
    }
    // A damaged code must contain a digit and a letter, or "Ana-Lena" and phone numbers would be taken for one.
    const isCodeLike = (text: string): boolean => /\d/.test(text) && /[a-z]/i.test(text);
    for (const [i, start] of starts.entries()) {
      const text = matchAt(partial, line.slice(start, starts[i + 1]), 0);
      if (taken[start] === 0 && isCodeLike(text)) take(read(start, text));
    }
    for (const { 0: text, index } of line.matchAll(HYPHENATED))
      if (taken[index] === 0 && isCodeLike(text)) take(read(index, text));
    return codes.sort((a, b) => a.start - b.start);
  };
}

function matchAt(pattern: RegExp, text: string, at: number): string {
  pattern.lastIndex = at;
  return pattern.exec(text)?.[0] ?? "";
}

/** Groups as they are separated; letters that were run together are cut into fours. */
function splitGroups(text: string): readonly string[] {
  return text
    .split(/[^0-9A-Za-z]+/)
    .flatMap((group) => (group.length > GROUP_LENGTH + 1 ? (group.match(/.{1,4}/g) ?? []) : group));
}

// Finds students' names in the text around their codes, without the time stamps and wording that chat programs add.

const NAME_LENGTH_MAX = 80;
/** Only this much text next to a code is searched for a name. */
const SEARCHED_LENGTH = 300;
const TIME = /(?<![\d:])\d{1,2}(?::\d{2}){1,2}(?:\s?(?:[ap]\.?\s?m\b\.?|Uhr\b))?/i;
const DATE = String.raw`(?:\d{1,4}[./-]\d{1,2}(?:[./-]\d{1,4}|\.)?|today|yesterday|heute|gestern)`;
const STAMP = new RegExp(
  String.raw`[[(]?(?:${DATE}[, T]*(?:at |um )?)?${TIME.source}(?:,? ${DATE})?[\])]?`,
  "gi",
);
/** Zoom and Webex: "From Ana to Everyone:". */
const SENDER = /^(?:from|von)\s+(.+?)(?:\s+(?:to|an)\s+[^:]+)?\s*(?::|$)/i;
const LABEL = /^(?:name|code|my code(?: is)?|mein code(?: ist)?)$/i;
const REMARK =
  /^(?:hi|hello|hallo|hey|thanks?|thx|danke|done|fertig|ok|okay|here|hier|sorry|please|bitte|my|mein)(?!\p{L})/iu;
const PARTICLE = /^(?:van|von|de|der|den|da|di|del|la|le|al|bin|zu|dos|y)$/;
const SEPARATORS = /^[\s:;,|/&>~•·–—]+|[\s:;,|=>→~•·–—\-(["“„'`*]+$/gu;

/** Whether a chat program wrote this text as the header of a message. */
function hasTimeStamp(text: string): boolean {
  return TIME.test(text.slice(0, SEARCHED_LENGTH));
}

/** The name in the text before a code: "[10:31] Ana: my code is" gives "Ana". Empty if there is none. */
function nameBefore(text: string): string {
  const near = text.slice(-SEARCHED_LENGTH);
  const unstamped = tidy(near.replace(STAMP, " "));
  const plain = hasTimeStamp(near) ? unstamped.replace(SENDER, "$1: ") : unstamped;
  const [sender = "", ...message] = plain
    .split(/:\s/)
    .map((part) => tidy(part.replace(/[,;]\s*code$/i, "")))
    .filter((part) => /[\p{L}\p{N}\p{Extended_Pictographic}]/u.test(part) && !LABEL.test(part));
  // A student may send a code under another name, or for a neighbour.
  const names = new Set([sender, ...message.filter((part) => isCapitalised(part) && looksLikeName(part))]);
  return [...names].join(": ").slice(0, NAME_LENGTH_MAX);
}

/** The name in text that may as well be a remark: after a code, or on a line of its own. Empty for a remark. */
function nameAlone(text: string): string {
  const name = nameBefore(text.slice(0, SEARCHED_LENGTH).replace(/^[\s([=-]+|[)\].,;\s]+$/g, ""));
  return looksLikeName(name) ? name : "";
}

function looksLikeName(text: string): boolean {
  return (
    /\p{L}/u.test(text) &&
    !/[?!]/.test(text) &&
    !REMARK.test(text) &&
    (text.split(" ").length <= 2 || isCapitalised(text))
  );
}

function isCapitalised(text: string): boolean {
  const words = text.split(" ");
  return words.length <= 6 && words.every((word) => !/^\p{Ll}/u.test(word) || PARTICLE.test(word));
}

function tidy(text: string): string {
  return text
    .replace(/\s+/g, " ")
    .replace(/^[\s"”'`*)\].]+/, "")
    .replace(SEPARATORS, "")
    .replace(/^(?:- |\d{1,3}[.)] |and |und |")+/, "")
    .trim();
}
