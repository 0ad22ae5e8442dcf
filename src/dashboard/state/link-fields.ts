/**
 * The fields of a link, each with its separators restored, and what shows that a link is too large or was cut off.
 *
 * A link that is copied for sharing starts with `check=end` and ends with `&end`, so that a cut anywhere is noticed.
 * Neither depends on the text between them: the link can still be edited by hand.
 */

import { INPUT_LIMITS } from "#beam/base/index.ts";
import { decodeFully, decodeOnce, ENCODED_BLANKS, splitLink, trimPunctuation } from "./link-repair.ts";

export interface LinkFields {
  readonly path: string;
  readonly fields: ReadonlyMap<string, string>;
  readonly problems: readonly string[];
  /** The field in which a cut would have fallen; undefined where the link is known to be whole, or known to be cut. */
  readonly lastKey: string | undefined;
}

const CUT_OFF = "This link was cut off, so parts of it are missing. Ask for the whole link.";
const SHORTENED = "This link ends in “…” and may have been cut off. If so, ask for the whole link.";
const UNKNOWN_KEYS_NAMED = 5;
/** Keys that mean something without a value. */
const FLAGS: readonly string[] = ["embed", "present", "loop"];
/** Encoded characters of pids, links, event ids and exit reasons, encoded once more. */
const DOUBLED = /%(?:25)+(?=20|23|2C|3[ACE]|7[BD])/g;

/** Entries that cannot have blanks of their own, as quoted text and exit reasons can. */
const WITHOUT_FREE_TEXT =
  /^[\d.]+:(?:set:[a-z]{3,}[a-z_\d]*=[\w.-]+|exit:n[\d.]+=\w+|do:[a-z_]+:n\d[\w.%-]*(?:=(?:[a-zA-Z]+~[\w.-]+(?:,|$))+)?)$/;

/** Marks both ends of a link that is about to be shared. */
export function withEndCheck(hash: string): string {
  return `${hash.replace("?", "?check=end&").replace(/&$/, "")}&end`;
}

/**
 * The page undoes what mail and chat programs do to a link: line breaks, `&amp;`, Markdown escapes and
 * percent-encoding. It ignores punctuation after the link, so a text value that ends in punctuation needs a `&` after
 * it.
 *
 * A link from a copy button starts with `check=end` and ends with `&end`, so any cut is noticed; it can still be
 * edited in between. In a link from the address bar, a cut between two fields or actions goes unnoticed. A damaged
 * question or slide is reported, and the others are shown.
 *
 * @format Link repair
 */
export function readLinkFields(hash: string, keys: readonly string[]): LinkFields {
  if (hash.length > INPUT_LIMITS.bytes) {
    const problem = `This link was not opened: it is larger than the limit of ${INPUT_LIMITS.bytes / 1e6} MB.`;
    return { path: "", fields: new Map(), problems: [problem], lastKey: undefined };
  }
  const link = splitLink(hash, keys);
  const isEnd = (key: string): boolean => /^end(?![a-z])/.test(key);
  const hasEnd = link.fields.some(([key]) => isEnd(key));
  const hasCheck = link.fields.some(([key]) => key === "check");
  const [lastKey = "", lastValue] = link.fields.at(-1) ?? [];
  const endsInKey =
    lastKey !== "" &&
    !lastValue &&
    !FLAGS.includes(lastKey) &&
    [...keys, "check", "end"].some((key) => key.startsWith(lastKey));
  const isCut = !hasEnd && (hasCheck || endsInKey);
  const whole = isCut && endsInKey ? link.fields.slice(0, -1) : link.fields;
  const given = whole.filter(([key]) => key !== "check" && !isEnd(key));
  const unknown = given.filter(([key]) => !keys.includes(key)).slice(0, UNKNOWN_KEYS_NAMED);
  const known = given.filter(([key]) => keys.includes(key));
  const warning = isCut ? [CUT_OFF] : link.hasEllipsis && !hasEnd ? [SHORTENED] : [];
  return {
    path: trimPunctuation(link.path),
    fields: new Map(known.map(([key, value = ""]) => [key, restoreValue(key, value)])),
    problems: [
      ...warning,
      ...unknown.map(
        ([key]) => `Unknown URL parameter “${key}” was ignored; known parameters: ${keys.join(", ")}.`,
      ),
    ],
    lastKey: hasEnd || warning.length > 0 ? undefined : lastKey,
  };
}

function restoreValue(key: string, value: string): string {
  switch (key) {
    case "ask":
    case "deck":
      // Their checksums decide which escapes are their own.
      return value;
    case "do":
      return restoreInputs(value);
    case "set":
    case "show":
    case "guess":
      return decodeUntilColon(value)
        .replace(DOUBLED, "%")
        .replace(ENCODED_BLANKS, "")
        .replace(/%3B(?=[\w.-]+:)/g, ";")
        .replaceAll("%21", "!");
    case "sel": {
      const compact = decodeFully(value);
      return /^n\d+(?:[.#:>-]\w+)?$/.test(compact) ? compact : value;
    }
    default:
      return decodeFully(value);
  }
}

/** Every entry has a colon, so a list without one was percent-encoded on its way. */
function decodeUntilColon(value: string): string {
  let text = value;
  for (let i = 0; i < 3 && !text.includes(":"); i++) text = decodeOnce(text);
  return text;
}

function restoreInputs(value: string): string {
  return decodeUntilColon(value)
    .replace(/%3B(?=\d+(?:\.\d+)?:)/g, ";")
    .split(";")
    .map(restoreInput)
    .join(";");
}

function restoreInput(entry: string): string {
  const compact = entry.replace(ENCODED_BLANKS, "").replaceAll(" ", "");
  const verb = compact.split(":", 2)[1];
  if (verb !== "set" && verb !== "exit" && verb !== "do")
    return compact.replace(DOUBLED, "%").replace("%3D", "=").replaceAll("%2C", ",");
  const text = WITHOUT_FREE_TEXT.test(compact)
    ? compact
    : entry.replace(/^[^:]*:[^:]*:/, (head) => head.replace(ENCODED_BLANKS, ""));
  if (verb === "set") return text.includes("=") ? text : text.replace("%3D", "=");
  const single = text.replace(DOUBLED, "%");
  if (verb === "exit") return single.includes("=") ? single : single.replace("%3D", "=");
  return single
    .replace(
      /(=|%3D|,|%2C)([a-zA-Z]{2,})(?:~|%7E)/g,
      (_, before: string, name: string) => `${decodeOnce(before)}${name}~`,
    )
    .replace(/\b(links|groups?)~%2[1A][^,]*/g, (list) => list.replace(/%2[1A]/g, decodeOnce));
}
