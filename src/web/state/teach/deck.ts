/**
 * Encodes a talk in a link as an ordered list of slides, each a caption and a link: `deck=1.2;caption:run~..`.
 *
 * Invariants
 * - read(write(slides)) equals the slides.
 * - A damaged slide is read as null; the others can still be shown.
 */

import type { Parsed } from "../input-codec.ts";
import { readParts, readWords, writeParts, writeWords } from "./checked-parts.ts";

export interface Slide {
  readonly caption: string;
  /** The URL hash of this slide's moment. */
  readonly hash: string;
}

const DECK_VERSION = 1;
export const SLIDES_MAX = 40;
const START = "#/run/";
/** Escapes for the characters that delimit a caption, a slide or a URL parameter. */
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
