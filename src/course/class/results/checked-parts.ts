/**
 * Encodes a list of texts as one URL parameter with a checksum per text: `1.3;text~K7;text~Q2;text~0A` is version 1
 * with three texts, each followed by two check letters that cover the text and its index.
 *
 * Invariants
 * - read(write(texts)) equals the texts.
 * - Every intact text is recovered, even if others are damaged.
 */

import { createLanes, mixString } from "#beam/base/index.ts";
import type { Parsed } from "#dashboard/state/input-codec.ts";
import { decodeFully, decodeOnce, ENCODED_BLANKS } from "#dashboard/state/link-repair.ts";
import { toLetters } from "./letters.ts";

const CHECK_LETTERS = 2;
const BLANKS = `(?:${ENCODED_BLANKS.source}){0,4}`;
const SEMICOLON = "(?:;|%(?:25){0,3}3B)";
/** The check letters that end a text. */
const CHECK = new RegExp(
  `(?:~|%(?:25){0,3}7E)(${BLANKS}[0-9A-Z]${BLANKS}[0-9A-Z])${BLANKS}(?:${SEMICOLON}|$)`,
  "g",
);
/** How often a text may contain something that only looks like its end. */
const FALSE_ENDS_MAX = 6;
/** More texts than any sheet or deck has. */
const TEXTS_MAX = 64;

/** No text may hold `;` or `~`. */
export function writeParts(version: number, texts: readonly string[]): string {
  return [`${version}.${texts.length}`, ...texts.map((text, i) => `${text}~${seal(`${i} ${text}`)}`)].join(
    ";",
  );
}

/** A damaged or missing text is null. Returns an error if the list cannot be split into texts at all. */
export function readParts(version: number, written: string): Parsed<readonly (string | null)[]> {
  const semicolon = new RegExp(SEMICOLON).exec(written);
  const match = /^(\d{1,3})\.(\d{1,3})$/.exec(decodeFully(written.slice(0, semicolon?.index)));
  if (match === null) return { ok: false, error: "its header is damaged, or the link was cut off" };
  if (Number(match[1]) > version)
    return { ok: false, error: "it was made by a newer version of this page; reload the page" };
  const body = semicolon === null ? "" : written.slice(semicolon.index + semicolon[0].length);
  const count = Math.min(Number(match[2]), TEXTS_MAX);
  // Plain semicolons keep the texts in their places even where check letters were lost.
  const texts =
    semicolon?.[0] === ";"
      ? body.split(";", count).flatMap((part, i) => readTexts(part, i, 1))
      : readTexts(body, 0, count);
  return { ok: true, value: Array.from({ length: count }, (_, i) => texts[i] ?? null) };
}

/** Reads `count` texts, starting at index `first`. */
function readTexts(body: string, first: number, count: number): readonly (string | null)[] {
  const ends = [...body.matchAll(CHECK)];
  let start = 0;
  let next = 0;
  return Array.from({ length: count }, (_, i) => {
    let text: string | null = null;
    let used = 0;
    for (const [skipped, end] of ends.slice(next, next + FALSE_ENDS_MAX).entries()) {
      text = checkedReading(body.slice(start, end.index), decodeFully(end[1] ?? ""), first + i);
      if (text === null) continue;
      used = skipped;
      break;
    }
    const end = ends[next + used];
    start = end === undefined ? body.length : end.index + end[0].length;
    next += used + 1;
    return text;
  });
}

function checkedReading(text: string, check: string, place: number): string | null {
  for (const reading of readingsOf(text)) if (seal(`${place} ${reading}`) === check) return reading;
  return null;
}

/** A short checksum of a text, with a collision probability of 1 in 32^`length`. */
export function seal(text: string, length: number = CHECK_LETTERS): string {
  const lanes = createLanes();
  mixString(lanes, text);
  return toLetters(BigInt((lanes[0] ?? 0) >>> 0), length);
}

/** Words for an address: blanks as `_`, question marks and commas as they are, everything else percent-encoded. */
export function writeWords(text: string): string {
  return encodeURIComponent(text)
    .replace(/[!'()*~_]/g, (char) => `%${char.charCodeAt(0).toString(16).toUpperCase()}`)
    .replace(/%20/g, "_")
    .replace(/%3F/g, "?")
    .replace(/%2C/g, ",");
}

export function readWords(text: string): string {
  try {
    return decodeURIComponent(text.replaceAll("_", "%20"));
  } catch {
    return text;
  }
}

// Candidate originals of a text that a mail or chat app re-encoded. The checksum picks the right one.
//
// Invariant: only readings for which the text shows a sign are offered, and few, because each has a small chance of
// passing the checksum by accident.

const READINGS_MAX = 48;
const COMBINATIONS_MAX = 5_000;
/** How many colons, slashes and stars of the author's own can be told from escaped separators in one text. */
const LITERALS_MAX = 4;
const ENCODED_AGAIN = /%25[0-9A-F]{2}|%3F|%2C|^[\d.]+%3A(?:one|some|number)%3A/;
const QUESTION = /^[\d.]+(?::|%3A)(?:one|some|number)(?::|%3A)/;
const WHOLE_QUESTION = /^[\d.]+:[a-z]+:[^:/*]*:[^:]*(?::[\d.]+:[^:/*]*)?$/;

/** The most likely reading first: for a text that shows no sign of escaping, the text itself. */
function* readingsOf(text: string): Generator<string> {
  const seen = new Set<string>();
  for (const reading of allReadings(text)) {
    if (seen.has(reading) || !isWellFormed(reading)) continue;
    if (seen.add(reading).size > READINGS_MAX) return;
    yield reading;
  }
}

function isWellFormed(text: string): boolean {
  return QUESTION.test(text) ? WHOLE_QUESTION.test(text) : true;
}

function* allReadings(text: string): Generator<string> {
  const once = decodeOnce(text);
  const levels = [text, once, decodeOnce(once)];
  const isEncoded = (level: string): boolean => !level.includes(":") && ENCODED_AGAIN.test(level);
  yield* levels.filter((level) => !isEncoded(level));
  yield* levels;
  // An author's blanks are written as `_`, but an author's line breaks look like those added on the way.
  for (const blanks of [/%20| /g, ENCODED_BLANKS])
    for (const level of levels) yield level.replace(blanks, "");
  // Some programs decode what they take for harmless.
  yield text.replace(/[()!']/g, (char) => `%${char.charCodeAt(0).toString(16).toUpperCase()}`);
  // Others escape separators but leave `%` alone, so that their escapes look like the author's.
  const plain = text.replace(/%(?:3F|2C)/g, decodeOnce);
  if (QUESTION.test(plain)) {
    yield* withSeparators(plain, ":/*");
    return;
  }
  yield plain;
  // After a slide's caption comes a link, in which only these characters are escaped by the deck itself.
  for (const colon of [...plain.matchAll(/:|%3A/g)].slice(0, LITERALS_MAX + 1)) {
    const head = plain.slice(0, colon.index);
    const rest = plain.slice(colon.index + colon[0].length);
    yield `${head}:${rest}`;
    yield `${head}:${rest.replace(/%(?:3A|3D|2F|2A|21|27)/g, decodeOnce)}`;
  }
}

/** Decodes the escapes of those `separators` that never appear plainly, keeping ever more of them as literals. */
function* withSeparators(text: string, separators: string): Generator<string> {
  const pieces = text.split(/(%3A|%2F|%2A)/);
  const escaped = [...separators].filter((char) => !text.includes(char));
  const places = pieces.flatMap((piece, i) => (i % 2 === 1 && escaped.includes(decodeOnce(piece)) ? i : []));
  const decoded = pieces.map((piece, i) =>
    i % 2 === 1 && escaped.includes(decodeOnce(piece)) ? decodeOnce(piece) : piece,
  );
  let budget = Math.min(COMBINATIONS_MAX, 1e6 / text.length);
  for (let size = 0; size <= LITERALS_MAX; size++)
    for (const kept of combinations(places, size, 0)) {
      if (budget-- <= 0) return;
      yield decoded.map((piece, i) => (kept.includes(i) ? pieces[i] : piece)).join("");
    }
}

function* combinations(items: readonly number[], size: number, from: number): Generator<readonly number[]> {
  if (size === 0) return yield [];
  for (let i = from; i < items.length; i++)
    for (const rest of combinations(items, size - 1, i + 1)) yield [items[i] as number, ...rest];
}
