/** Recognises an endless recursion, or an endless loop that collects, before it has used up the host's memory. */

import type { Term } from "../../engine/kernel/index.ts";
import { isCons, isTreeMap, isTuple, type Tuple } from "../terms/kinds.ts";
import { lengthOf } from "../terms/lists.ts";

/**
 * Depth of recursion.
 *
 * @limit Elixir
 */
const FRAMES_MAX = 4_000_000;
/**
 * Items of a list that a loop collects.
 *
 * @limit Elixir
 */
const LIST_ITEMS_MAX = 12_000_000;
/**
 * Keys of a map that a loop collects.
 *
 * @limit Elixir
 */
const MAP_KEYS_MAX = 4_000_000;
/** An accumulator is in one of the innermost frames, perhaps inside a few small tuples. */
const FRAMES_SEARCHED = 8;
const ITEMS_SEARCHED = 16;

function isHuge(term: Term, depth: number): boolean {
  if (isCons(term)) return lengthOf(term) > LIST_ITEMS_MAX;
  if (isTreeMap(term)) return term.size > MAP_KEYS_MAX;
  return depth > 0 && isTuple(term) && term.slice(0, ITEMS_SEARCHED).some((item) => isHuge(item, depth - 1));
}

export function isRunaway(frames: readonly Tuple[]): boolean {
  return frames.length > FRAMES_MAX || isHuge(frames.slice(-FRAMES_SEARCHED), 4);
}
