/**
 * A talk as it travels in a link: moments in their order, each a link of its own with a caption. `deck=1.2;caption:run~..`.
 *
 * Invariants
 * - read(write(slides)) equals the slides.
 * - A damaged moment leaves null in its place; the others can still be shown.
 */

import type { Parsed } from "../input-codec.ts";
import { readParts, readWords, writeParts, writeWords } from "./checked-parts.ts";

export interface Slide {
  readonly caption: string;
  /** Fragment of the page's address: what a link to this moment ends with. */
  readonly hash: string;
}

const DECK_VERSION = 1;
export const SLIDES_MAX = 40;
const START = "#/run/";
/** What would end a caption, a part of a deck or the part of an address in which it stands. */
const ESCAPES: Readonly<Record<string, string>> = {
  "%": "%25",
  "&": "%26",
  ";": "%3B",
  "~": "%7E",
  "#": "%23",
};

export function writeDeck(slides: readonly Slide[]): string {
  const parts = slides.map(({ caption, hash }) => {
    const run = hash.replace(START, "").replace(/[%&;~#]/g, (char) => ESCAPES[char] ?? char);
    return `${writeWords(caption)}:${run}`;
  });
  return writeParts(DECK_VERSION, parts);
}

export function readDeck(text: string): Parsed<readonly (Slide | null)[]> {
  const parts = readParts(DECK_VERSION, text);
  if (!parts.ok) return { ok: false, error: `The slides of this talk cannot be read: ${parts.error}.` };
  return {
    ok: true,
    value: parts.value.slice(0, SLIDES_MAX).map((part) => (part === null ? null : readSlide(part))),
  };
}

function readSlide(part: string): Slide {
  const at = part.indexOf(":");
  const run = part.slice(at + 1).replace(/%(25|26|3B|7E|23)/g, (code) => decodeURIComponent(code));
  return { caption: readWords(part.slice(0, at)), hash: `${START}${run}` };
}
