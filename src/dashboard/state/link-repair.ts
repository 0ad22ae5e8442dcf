/**
 * Splits a link into path and fields, undoing what mail and chat programs do to it on the way: punctuation after it,
 * line breaks in it, HTML, Markdown and quoted-printable escapes, and percent-encoding applied once or several times.
 *
 * Invariant: a link from `writeAddress` is split into exactly the fields that were written.
 */

export interface SplitLink {
  readonly path: string;
  /** In the link's order, values still encoded. The value is undefined for a key without `=`. */
  readonly fields: readonly (readonly [key: string, value: string | undefined])[];
  /** Programs that shorten a link for display end it with an ellipsis. */
  readonly hasEllipsis: boolean;
}

/** What a browser makes of line breaks, blanks, soft hyphens and zero-width characters in a pasted link. */
export const ENCODED_BLANKS: RegExp =
  /(?:%0[AD])+(?:%3E)*|%20|%09|%C2%A[0D]|%E2%80%8[B-F]|%E2%81%A0|%EF%BB%BF/g;

const RAW_BLANKS = /[\r\n][> ]*|[\s\u00AD\u200B-\u200F\u2060]/g;
const ESCAPED_AMPERSAND = /(?:&|\\u0026)(?:(?:amp|#0*38|#x0*26)(?:;|%3B))*/gi;
const ENTITIES: Readonly<Record<string, string>> = { quot: '"', apos: "'", gt: ">", lt: "<", nbsp: "" };
/** Parameters that trackers append to every link. */
const TRACKING = /[?&](?:utm_[a-z]+|fbclid|gclid)=[^&]*/g;
/** The last field is searched for punctuation only this far back, which keeps the work linear. */
const TAIL_LENGTH = 200;
/** ASCII punctuation that is never percent-encoded, then typographic and CJK punctuation as a browser encodes it. */
const PUNCTUATION =
  /(?:[.,;:!?'"`*_~)\]}>/\\]|%20|%60|%C2%[AB]B|%E2%80%(?:9[348-9A-F]|A6|B[9A])|%E3%80%(?:8[129BDF]|91)|%EF%BC%(?:8[19C]|9[ABF]))$/;
/** These fields hold whole links or free text, so a key that appears inside them starts no new field. */
const NESTING_KEYS: readonly string[] = ["ask", "deck"];
const KEYS_AFTER_NESTING: readonly string[] = ["deck", "slide", "incident", "end"];

/** `keys` are the known field names: they tell an escaped `&` between fields from one inside a value. */
export function splitLink(hash: string, keys: readonly string[]): SplitLink {
  const plain = undoMarkup(hash).replace(/^#/, "");
  const trimmed = trimPunctuation(plain);
  const hasEllipsis = /\.\.\.|%E2%80%A6/.test(plain.slice(trimmed.length));
  const mark = /\?|%(?:25)*3F/.exec(trimmed);
  const path = decodeFully(trimmed.slice(0, mark?.index));
  const query = mark === null ? "" : trimmed.slice(mark.index + mark[0].length);
  const fields = splitQuery(query, keys)
    .filter((part) => part !== "")
    .map((part) => {
      const equals = /=|%(?:25)*3D/.exec(part);
      const key = decodeFully(part.slice(0, equals?.index));
      return [key, equals === null ? undefined : part.slice(equals.index + equals[0].length)] as const;
    });
  return { path, fields, hasEllipsis };
}

/** The fragment of a run link in pasted text, also inside a redirect of a mail scanner; undefined if there is none. */
export function linkIn(text: string): string | undefined {
  const start = /(?:#|%(?:25)*23)(?:\/|%(?:25)*2F)run/i.exec(text);
  if (start === null) return undefined;
  const rest = text.slice(start.index);
  const link = rest.startsWith("#") ? rest : `#${rest.replace(/^%(?:25)*23/, "").split("&")[0]}`;
  // A text field turns a line break into a blank. What follows one is part of the link only if it looks like it.
  const [first = "", ...words] = link.split(/\s+/);
  return first + words.slice(0, words.findLastIndex((word) => /[=&~%]|\w[:;]\w/.test(word)) + 1).join("");
}

/** Closes a link whose last value ends like a sentence, so that reading it does not trim that end. */
export function guardEnd(link: string): string {
  return trimPunctuation(link) === link ? link : `${link}&`;
}

/** The link without the punctuation of the sentence around it. */
export function trimPunctuation(link: string): string {
  const lastField = link.slice(link.lastIndexOf("&") + 1);
  const isPacked = /(?:^|\?|%26)x(?:=|%(?:25)*3D)/.test(lastField);
  const isGuess = /(?:^|\?)guess=/.test(lastField);
  const head = link.slice(0, -TAIL_LENGTH);
  let tail = link.slice(-TAIL_LENGTH);
  for (;;) {
    const found = PUNCTUATION.exec(tail)?.[0] ?? unmatchedCloser(tail);
    const isData =
      (found === "_" && isPacked) ||
      // An empty string, and a prediction of "none of them".
      (found === "'" && /[=~]'$/.test(tail)) ||
      (found === ":" && isGuess && /[=;][^:;]*:$/.test(tail));
    if (found === undefined || isData) return head + tail;
    tail = tail.slice(0, -found.length);
  }
}

/** For values that never contain `%` or blanks, so that any number of encodings can be undone. */
export function decodeFully(text: string): string {
  const once = text.replace(/%(?:25)+(?=[0-9A-F]{2})/g, "%").replace(ENCODED_BLANKS, "");
  return decodeOnce(once).replace(ENCODED_BLANKS, "");
}

/** Text with a broken escape is returned as it is. */
export function decodeOnce(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

/** An encoded quote or bracket belongs to a value if the value also opens it. */
function unmatchedCloser(tail: string): string | undefined {
  const closer = tail.slice(-3);
  const value = tail.slice(tail.lastIndexOf("=") + 1);
  const count = (code: string): number => value.split(code).length - 1;
  const opener = { "%3E": "%3C", "%29": "%28", "%5D": "%5B", "%7D": "%7B" }[closer];
  if (opener !== undefined) return count(closer) > count(opener) ? closer : undefined;
  return closer === "%22" && count(closer) % 2 === 1 ? closer : undefined;
}

function undoMarkup(hash: string): string {
  const isQuotedPrintable = /\?(?:check|v|seed|lesson)=3D/.test(hash);
  const unquoted = isQuotedPrintable ? hash.replace(/=(?!3D)/g, "").replaceAll("=3D", "=") : hash;
  return unquoted
    .replace(RAW_BLANKS, "")
    .replace(/\\(?=[&_*~#!.()-])/g, "")
    .replace(ESCAPED_AMPERSAND, "&")
    .replace(/&(quot|apos|gt|lt|nbsp);/g, (_, name: string) => ENTITIES[name] ?? "")
    .replace(/&#(x[0-9a-f]{1,2}|\d{1,3});/gi, (_, code: string) => String.fromCharCode(Number(`0${code}`)))
    .replace(/(?:\||\]\(|["<>]).*/s, (rest) => (/^>n\d/.test(rest) || /^<n\d/.test(rest) ? rest : ""))
    .replace(TRACKING, "")
    .replace(/%[0-9a-f]{2}/gi, (code) => code.toUpperCase())
    .replace(/[\u0080-\uD7FF\uE000-\u{10FFFF}]+/gu, encodeURIComponent);
}

function splitQuery(query: string, keys: readonly string[]): readonly string[] {
  const equals = /=|%(?:25)*3D/.exec(query)?.[0] ?? "=";
  if (query.includes("&")) return query.split("&");
  const parts: string[] = [];
  let start = 0;
  let allowed: readonly string[] = [...keys, "end"];
  for (const match of query.matchAll(/%(?:25)*26(?:amp(?:;|%(?:25)*3B))*([a-z]+)/g)) {
    const key = match[1] ?? "";
    const end = match.index + match[0].length;
    const isKey = query.startsWith(equals, end) || (key === "end" && end === query.length);
    if (!isKey || !allowed.includes(key)) continue;
    parts.push(query.slice(start, match.index));
    start = end - key.length;
    if (NESTING_KEYS.includes(key)) allowed = KEYS_AFTER_NESTING;
  }
  return [...parts, query.slice(start)];
}
