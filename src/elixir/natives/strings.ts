/** Searching in binaries, and Unicode. Case, normalisation and character classes come from the JavaScript engine's tables. */

import type { Term } from "#beam/kernel/index.ts";
import { badArgument } from "../runtime/errors.ts";
import { COST_NS, countWork } from "../runtime/work.ts";
import { binary, codePointAt, encodeUtf8, textOf, utf8Length } from "../terms/binaries.ts";
import { isBinary } from "../terms/kinds.ts";
import { itemsOf, listOf } from "../terms/lists.ts";
import { countBytes } from "../terms/meter.ts";
import { atomArgument, bytesArgument, integerArgument, textArgument } from "./arguments.ts";
import type { NativeModule } from "./native-module.ts";

const EXTEND = "\\p{Grapheme_Extend}\\p{Emoji_Modifier}";
const [LEADING, VOWEL, TRAILING] = ["[\\u1100-\\u115f]", "[\\u1160-\\u11a7]", "[\\u11a8-\\u11ff]"];
const HANGUL = `${LEADING}*(?:${VOWEL}+|[\\uac00-\\ud7a3]${VOWEL}*)${TRAILING}*|${LEADING}+|${TRAILING}+`;
const EMOJI = `\\p{Extended_Pictographic}(?:[${EXTEND}]*\\u200d\\p{Extended_Pictographic})*`;
/** The extended grapheme clusters of Unicode's annex 29. */
const GRAPHEME = new RegExp(
  `\\r\\n|[\\p{Cc}\\p{Zl}\\p{Zp}]|(?:${HANGUL}|\\p{Regional_Indicator}{2}|${EMOJI}|[^])[${EXTEND}\\p{Mc}\\u200d]*`,
  "gu",
);
const ONE_BYTE_EACH = /^[^\r\x80-\xff]*$/;
const SPACE =
  "(?:[\\t-\\r ]|\\xc2\\x85|\\xe1\\x9a\\x80|\\xe2\\x80[\\x80-\\x86\\x88-\\x8a\\xa8\\xa9]|\\xe2\\x81\\x9f|\\xe3\\x80\\x80)";
/** Trimming also takes the spaces at which a line must not break. */
const ANY_SPACE = `(?:${SPACE}|\\xc2\\xa0|\\xe2\\x80[\\x87\\xaf])`;
const [SPACES, LEADING_SPACES, LAST_SPACE] = [`${SPACE}+`, `^${ANY_SPACE}+`, `${ANY_SPACE}$`].map(
  (source) => new RegExp(source),
) as [RegExp, RegExp, RegExp];

function binaries(pieces: readonly string[]): Term {
  countWork(pieces.length * COST_NS.character);
  return listOf(pieces.map(binary));
}

/** For a function that goes through all bytes. */
function scanned(text: Term, byteNs: number): string {
  const bytes = bytesArgument(text);
  countWork(bytes.length * byteNs);
  return bytes;
}

/** Code points, and invalid bytes one by one. */
function codePointsOf(bytes: string): string[] {
  const pieces: string[] = [];
  for (let offset = 0; offset < bytes.length; offset += (pieces.at(-1) as string).length)
    pieces.push(bytes.slice(offset, offset + utf8Length(codePointAt(bytes, offset))));
  return pieces;
}

/** Applies `change` to each stretch of valid UTF-8, and keeps the invalid bytes between them. */
function inValidParts(bytes: string, change: (text: string) => readonly string[]): string[] {
  const pieces: string[] = [];
  countBytes(bytes.length);
  for (let [start, offset] = [0, 0]; offset <= bytes.length;) {
    const point = offset < bytes.length ? codePointAt(bytes, offset) : -1;
    if (point < 0) {
      for (const piece of change(textOf(binary(bytes.slice(start, offset))))) pieces.push(encodeUtf8(piece));
      if (offset < bytes.length) pieces.push(bytes.charAt(offset));
      start = offset + 1;
    }
    offset += utf8Length(point);
  }
  return pieces;
}

function graphemesOf(bytes: string): string[] {
  return ONE_BYTE_EACH.test(bytes)
    ? bytes.split("")
    : inValidParts(bytes, (text) => text.match(GRAPHEME) ?? []);
}

/** Looks only at as much of the string as it needs. */
function firstGrapheme(bytes: string): string {
  for (let window = 16; ; window *= 4) {
    const [first = ""] = graphemesOf(bytes.slice(0, window));
    if (first.length < window - 4) return first;
  }
}

const mapped =
  (change: (text: string, ...args: Term[]) => string) =>
  (text: Term, ...args: Term[]): Term =>
    binary(inValidParts(scanned(text, COST_NS.character), (part) => [change(part, ...args)]).join(""));

/** `{position, length}` of the matches that do not overlap, from the left. Of two at one place, the longer wins. */
function findAll(subject: Term, pattern: Term, limit: Term): Term {
  const bytes = bytesArgument(subject);
  const needles = (itemsOf(pattern) ?? [pattern])
    .map((one) => (isBinary(one) && one.bytes !== "" ? one.bytes : badArgument(2, "not a valid pattern")))
    .sort((a, b) => b.length - a.length)
    .map((needle) => ({ needle, at: bytes.indexOf(needle) }));
  const found: Term[] = [];
  let from = 0;
  while (found.length !== limit) {
    let first: (typeof needles)[number] | undefined;
    for (const one of needles) {
      if (one.at >= 0 && one.at < from) one.at = bytes.indexOf(one.needle, from);
      if (one.at >= 0 && (first === undefined || one.at < first.at)) first = one;
    }
    if (first === undefined) break;
    found.push([first.at, first.needle.length]);
    from = first.at + first.needle.length;
  }
  for (const { at } of needles) countBytes((at < 0 ? bytes.length : at) >> 6);
  countWork(
    (found.length === limit ? from : bytes.length) * COST_NS.step + found.length * COST_NS.comparison,
  );
  return listOf(found);
}

function trimTrailing(text: Term): Term {
  const bytes = bytesArgument(text);
  let end = bytes.length;
  for (let space = 1; space > 0; end -= space)
    space = LAST_SPACE.exec(bytes.slice(Math.max(0, end - 3), end))?.[0].length ?? 0;
  return binary(bytes.slice(0, end));
}

const BYTES_MAX = 500_000_000;

export const STRING_MODULES: readonly NativeModule[] = [
  {
    name: "elixir",
    functions: {
      "graphemes/1": (text) => binaries(graphemesOf(bytesArgument(text))),
      "grapheme_count/1": (text) => {
        const bytes = scanned(text, COST_NS.character);
        countBytes(bytes.length >> 3);
        return ONE_BYTE_EACH.test(bytes) ? bytes.length : graphemesOf(bytes).length;
      },
      "first_grapheme/1": (text) => binary(firstGrapheme(bytesArgument(text))),
      "valid?/1": (text) => encodeUtf8(textArgument(text)) === scanned(text, COST_NS.step),
      "code_points/1": (text) => binaries(codePointsOf(bytesArgument(text))),
      "upcase/1": mapped((text) => text.toUpperCase()),
      "downcase/2": mapped((text, isGreek) => (isGreek ? text : text.replaceAll("Σ", "σ")).toLowerCase()),
      "normalize/2": mapped((text, form) => text.normalize(atomArgument(form, 2).toUpperCase())),
      "split_words/1": (text) => binaries(scanned(text, COST_NS.step).split(SPACES).filter(Boolean)),
      "trim_leading/1": (text) => binary(bytesArgument(text).replace(LEADING_SPACES, "")),
      "trim_trailing/1": trimTrailing,
      "find_all/3": findAll,
    },
  },
  {
    name: "binary",
    functions: {
      "bin_to_list/1": (text) =>
        listOf(Array.from(scanned(text, COST_NS.cell), (byte) => byte.charCodeAt(0))),
      "copy/2": (text, count) => {
        const bytes = bytesArgument(text);
        const copies = integerArgument(count, 2, 0, BYTES_MAX / bytes.length);
        countWork(copies * bytes.length * COST_NS.step);
        return binary(bytes.repeat(copies));
      },
    },
  },
];
