/** Reads one cell as a number, a missing value or text, however a person or spreadsheet wrote it. */

import { MAGNITUDE_MAX } from "../learning/index.ts";

export const CELL = {
  missing: 0,
  /** The word "none": a missing value, except that it can be a class of the target. */
  none: 1,
  text: 2,
  /** A number that says nothing about the file's decimal separator. */
  plain: 3,
  decimalPoint: 4,
  decimalComma: 5,
  /** `1.234` and `1,234`. The value is 1234 until the column's decimal separator is known. */
  ambiguousPoint: 6,
  ambiguousComma: 7,
} as const;

export type CellKind = (typeof CELL)[keyof typeof CELL];

export interface Cell {
  readonly kind: CellKind;
  readonly value: number;
}

const MISSING: Cell = { kind: CELL.missing, value: 0 };
const NONE: Cell = { kind: CELL.none, value: 0 };
const TEXT: Cell = { kind: CELL.text, value: 0 };

/** Includes every word that pandas reads as missing. It is also RE2 syntax. */
export const MISSING_WORDS = String.raw`n\.?/?a\.?|<na>|-?nan|nat|null|nil|missing|\\n|[?.]|[-–—]+|[+-]?inf(?:inity)?|#(?:n/a(?: n/a)?|na|nv|div/0!|value!|ref!|num!|null!)|-?1\.#(?:ind|qnan)`;
const MISSING_WORD = new RegExp(`^(?:|${MISSING_WORDS})$`, "i");
const SIGNED = /^([+-]?)[$€£¥]?\s?([+-]?)([\d.,][\d.,\s'’]*?)(e[+-]?\d+)?\s?[$€£¥%]?$/i;
const AMBIGUOUS = /^[1-9]\d{0,2}[.,]\d{3}$/;
const WITH_POINT = /^(\d*|[1-9]\d{0,2}([,\s'’]\d{2,3})*[,\s'’]\d{3})(\.\d*)?$/;
const WITH_COMMA = /^(\d*|[1-9]\d{0,2}([.\s'’]\d{3})+)(,\d*)?$/;
/** ASCII without a space or a final period, which needs no normalising. */
const SIMPLE_WORD = /^[!-~]*\w$/;
const NUMBER_LENGTH_MAX = 64;

/** Without padding, and without the quotes that follow a space or keep a spreadsheet from converting a value. */
export function cleanCell(raw: string): string {
  const text = raw.trim();
  if (text.endsWith('"')) return text.replace(/^=?"(.*)"$/, "$1").trim();
  return text.startsWith("'") && !text.endsWith("'") ? text.slice(1) : text;
}

export function readCell(text: string): Cell {
  const simple = readSimpleNumber(text);
  if (simple !== undefined) return simple;
  if (text.length > NUMBER_LENGTH_MAX) return TEXT;
  if (MISSING_WORD.test(text)) return MISSING;
  if (/^none$/i.test(text)) return NONE;
  return /\d/.test(text) ? readNumber(text) : TEXT;
}

const [ZERO, MINUS, POINT, COMMA] = [48, 45, 46, 44];
/** Whole numbers of so many digits are exact, so one division rounds as `Number` does. */
const EXACT_DIGITS = 15;

/** A sign, digits and at most one separator: nearly every cell of a large file, read without regular expressions. */
function readSimpleNumber(text: string): Cell | undefined {
  const from = text.charCodeAt(0) === MINUS ? 1 : 0;
  let whole = 0;
  let divisor = 1;
  let at = -1;
  for (let i = from; i < text.length; i++) {
    const code = text.charCodeAt(i);
    if (code >= ZERO && code <= ZERO + 9) {
      whole = 10 * whole + code - ZERO;
      if (at >= 0) divisor *= 10;
    } else if (at < 0 && i > from && (code === POINT || code === COMMA)) at = i;
    else return undefined;
  }
  if (text.length === from) return undefined;
  const value = from === 1 ? 0 - whole : whole;
  const kind = kindOfSimple(text, from, at);
  if (text.length - from <= EXACT_DIGITS)
    return { kind, value: kind >= CELL.ambiguousPoint ? value : value / divisor };
  return text.length > NUMBER_LENGTH_MAX ? TEXT : { kind, value: Number(text.replace(",", ".")) + 0 };
}

/** The digits start at `from`; `at` is the separator's position, or −1. */
function kindOfSimple(text: string, from: number, at: number): CellKind {
  if (at < 0) return CELL.plain;
  const isPoint = text.charCodeAt(at) === POINT;
  const isAmbiguous = text.length - at === 4 && at - from <= 3 && text.charCodeAt(from) !== ZERO;
  if (isAmbiguous) return isPoint ? CELL.ambiguousPoint : CELL.ambiguousComma;
  return isPoint ? CELL.decimalPoint : CELL.decimalComma;
}

function readNumber(text: string): Cell {
  const signed = text.replace(/[−–]/, "-").replace(/^\((.*)\)$|^([\d.,]+)-$/, "-$1$2");
  const [, before = "", after = "", digits = "", exponent = ""] = SIGNED.exec(signed) ?? [];
  if (!/\d/.test(digits) || (before !== "" && after !== "")) return TEXT;
  const cell = (kind: CellKind, plain: string): Cell => {
    const value = Number(before + after + plain + exponent) + 0;
    return Math.abs(value) <= MAGNITUDE_MAX ? { kind, value } : TEXT;
  };
  if (exponent === "" && AMBIGUOUS.test(digits))
    return cell(digits.includes(".") ? CELL.ambiguousPoint : CELL.ambiguousComma, digits.replace(/\D/, ""));
  if (WITH_COMMA.test(digits) && !/^\d+\.\d+$/.test(digits))
    return cell(
      /[.,]/.test(digits) ? CELL.decimalComma : CELL.plain,
      digits.replace(/[^\d,]/g, "").replace(",", "."),
    );
  return WITH_POINT.test(digits) ? cell(CELL.decimalPoint, digits.replace(/[^\d.]/g, "")) : TEXT;
}

export function isNumber(kind: number): boolean {
  return kind >= CELL.plain;
}

/** Categories are equal whatever their letter case, spacing, Unicode form and final period. */
export function categoryKey(text: string): string {
  if (SIMPLE_WORD.test(text)) return text.toLowerCase();
  return text
    .normalize("NFKC")
    .toLowerCase()
    .replace(/\s+/g, " ")
    .replace(/(\p{L})\.$/u, "$1");
}

/** Column names are also equal whatever their punctuation: `Body Mass (g)` is `body_mass_g`. */
export function nameKey(name: string): string {
  return categoryKey(name).replace(/[^\p{L}\p{N}]/gu, "");
}

const QUOTED_LENGTH_MAX = 40;

/** A user's text for a message: short, on one line, and without control characters. */
export function quoted(text: string): string {
  const shown = text.slice(0, QUOTED_LENGTH_MAX).replace(/\p{Cc}/gu, " ");
  return `"${shown}${text.length > QUOTED_LENGTH_MAX ? "…" : ""}"`;
}
