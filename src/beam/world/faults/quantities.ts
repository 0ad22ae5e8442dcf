/** Numbers and times as people type them: `5,5 s`, `.5`, `1500ms`, `3 seconds`. Used by plans, forms and the command line. */

import { err, ok, type Result, SECOND_US } from "../../base/index.ts";
import { Cursor, quoted, tokenise } from "./tokens.ts";

const SPELLINGS: readonly (readonly [us: number, words: string])[] = [
  [1, "µs μs us usec usecs microsecond microseconds"],
  [1_000, "ms msec msecs millis millisecond milliseconds"],
  [SECOND_US, "s sec secs second seconds"],
  [60 * SECOND_US, "min mins minute minutes"],
  [3_600 * SECOND_US, "h hr hrs hour hours"],
];

/** Microseconds in each unit of time, by every spelling. */
export const UNITS_US: ReadonlyMap<string, number> = new Map(
  SPELLINGS.flatMap(([us, words]) => words.split(" ").map((word) => [word, us] as const)),
);

/** `1,500` is 1500 in English and 1.5 in German. Only where a fraction is impossible is its meaning certain. */
export function readNumber(cursor: Cursor, isWhole = false): number | undefined {
  const token = cursor.peek();
  if (token?.kind !== "number") return cursor.fail("a number");
  const { value: text } = token;
  const isGrouped = /^[-+]?[1-9]\d{0,2}(?:[.,]\d{3})+$/.test(text);
  if (isGrouped && !isWhole && text.includes(","))
    return cursor.fail(`${text.replaceAll(",", "")} or a decimal point (this comma could mean either)`);
  const value = Number(isGrouped && isWhole ? text.replace(/[.,]/g, "") : text.replace(",", "."));
  if (!Number.isFinite(value)) return cursor.fail("a number");
  cursor.at++;
  return value;
}

/** Consumes a unit of time, with the full stop of an abbreviation; its length in µs. */
export function readUnit(cursor: Cursor): number | undefined {
  const token = cursor.peek();
  const us = token?.kind === "word" ? UNITS_US.get(token.value) : undefined;
  if (us === undefined) return cursor.fail("a unit of time (µs, ms, s, min)");
  cursor.at++;
  cursor.skip(".");
  return us;
}

/** A time in whole µs. Without a unit it is in seconds, but only where nothing follows that could be a misspelt unit. */
export function readTime(cursor: Cursor, needsUnit: boolean): number | undefined {
  const start = cursor.at;
  if (cursor.peek()?.kind !== "number") return cursor.fail("a time");
  const value = readNumber(cursor);
  if (value === undefined) return undefined;
  const unitUs = needsUnit || cursor.peek()?.kind === "word" ? readUnit(cursor) : SECOND_US;
  if (unitUs === undefined) return undefined;
  const us = Math.round(value * unitUs);
  const isWhole = Number.isSafeInteger(us) && Math.abs(value * unitUs - us) < 1e-3;
  if (isWhole && value >= 0) return Math.abs(us);
  cursor.at = start;
  return cursor.fail(value < 0 ? "a time of 0 or more" : "a time in whole microseconds, below 285 years");
}

/** A time on its own, in µs; seconds unless it names a unit. */
export function parseTime(text: string): Result<number> {
  const tokens = tokenise(text);
  const cursor = new Cursor(tokens.ok ? tokens.value : []);
  const us = readTime(cursor, false);
  if (us !== undefined && cursor.peek() === undefined) return ok(us);
  if (us !== undefined) cursor.fail("nothing more");
  return err(`${quoted(text)} is not a time: ${cursor.problem()}. Write it like 60s, 1500ms or 2min`);
}

/** A number on its own; undefined for any other text. */
export function parseNumber(text: string, isWhole = false): number | undefined {
  const tokens = tokenise(text);
  return tokens.ok && tokens.value.length === 1 ? readNumber(new Cursor(tokens.value), isWhole) : undefined;
}
