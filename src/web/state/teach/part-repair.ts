/**
 * Candidate originals of a text that a mail or chat app re-encoded. The checksum picks the right one.
 *
 * Invariant: only readings for which the text shows a sign are offered, and few, because each has a small chance of
 * passing the checksum by accident.
 */

import { decodeOnce, ENCODED_BLANKS } from "../link-repair.ts";

const READINGS_MAX = 48;
const COMBINATIONS_MAX = 5_000;
/** How many colons, slashes and stars of the author's own can be told from escaped separators in one text. */
const LITERALS_MAX = 4;
const ENCODED_AGAIN = /%25[0-9A-F]{2}|%3F|%2C|^[\d.]+%3A(?:one|some|number)%3A/;
const QUESTION = /^[\d.]+(?::|%3A)(?:one|some|number)(?::|%3A)/;
const WHOLE_QUESTION = /^[\d.]+:[a-z]+:[^:/*]*:[^:]*(?::[\d.]+:[^:/*]*)?$/;

/** The most likely reading first: for a text that shows no sign of escaping, the text itself. */
export function* readingsOf(text: string): Generator<string> {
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
