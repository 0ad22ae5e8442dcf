/**
 * Reads the talk in a link of a release up to 0.7.0: a list of slides, each a caption and a link, as in `deck=1.2;caption:run~..`.
 *
 * Invariant: a damaged slide is read as null, and the others are still read.
 */

import type { Parsed } from "#dashboard/state/input-codec.ts";
import { readParts, readWords } from "../../class/results/checked-parts.ts";

export interface Slide {
  readonly caption: string;
  /** The URL hash of this slide's moment. */
  readonly hash: string;
}

const DECK_VERSION = 1;
const START = "#/run/";

export function readDeck(text: string): Parsed<readonly (Slide | null)[]> {
  const parts = readParts(DECK_VERSION, text);
  if (!parts.ok) return { ok: false, error: `The slides of this talk cannot be read: ${parts.error}.` };
  return {
    ok: true,
    value: parts.value.map((part) => (part === null ? null : readSlide(part))),
  };
}

function readSlide(part: string): Slide {
  const at = part.indexOf(":");
  const run = part.slice(at + 1).replace(/%(25|26|3B|7E|23)/g, (code) => decodeURIComponent(code));
  return { caption: readWords(part.slice(0, at)), hash: `${START}${run}` };
}
