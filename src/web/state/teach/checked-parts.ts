/**
 * Encodes a list of texts as one URL parameter with a checksum per text: `1.3;text~K7;text~Q2;text~0A` is version 1
 * with three texts, each followed by two check letters that cover the text and its index.
 *
 * Invariants
 * - read(write(texts)) equals the texts.
 * - Every intact text is recovered, even if others are damaged.
 */

import { createLanes, mixString } from "../../../engine/base/index.ts";
import type { Parsed } from "../input-codec.ts";
import { decodeFully, ENCODED_BLANKS } from "../link-repair.ts";
import { toLetters } from "./letters.ts";
import { readingsOf } from "./part-repair.ts";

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
