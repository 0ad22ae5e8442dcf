/** Limits the size of an agent's state and messages, so that one that grows without end is reported before it fills the memory. */

import { fillBottomUp, isStackOverflow, type Term } from "../../engine/kernel/index.ts";

/**
 * Values in the state of one of your agents, or in one message. Each number, atom and collection counts, a shared part as often
 * as it occurs. Text counts one value for every 8 characters, and an entry of a large Elixir map counts about five.
 * @limit Your code
 */
const VALUES_MAX = 500_000;

const CHARACTERS_PER_VALUE = 8;
/** A smaller object is cheaper to count again than to look up. */
const REMEMBERED_MIN = 32;

/** Terms are immutable, so a state that shares parts with its predecessor costs only its new parts. */
const sizes = new WeakMap<object, number>();

function countValues(term: unknown): number {
  if (typeof term === "string") return 1 + Math.floor(term.length / CHARACTERS_PER_VALUE);
  if (typeof term !== "object" || term === null) return 1;
  const known = sizes.get(term);
  if (known !== undefined) return known;
  const size = countParts(term);
  if (size >= REMEMBERED_MIN) sizes.set(term, size);
  return size;
}

function countParts(term: object): number {
  if (ArrayBuffer.isView(term)) return 1 + ((term as Float64Array).length ?? 0);
  let size = 1;
  if (Array.isArray(term)) for (const item of term) size += countValues(item);
  else
    for (const key in term)
      size += Math.floor(key.length / CHARACTERS_PER_VALUE) + countValues(term[key as keyof object]);
  return size;
}

function sizeOf(term: Term): number {
  try {
    return countValues(term);
  } catch (error) {
    if (!isStackOverflow(error)) throw error;
    fillBottomUp(sizes, term, countParts);
    return countValues(term);
  }
}

/** Whether some hundreds of terms of this size may be kept as history. */
export function isCheapToKeep(term: Term): boolean {
  return sizeOf(term) <= VALUES_MAX / 100;
}

/** The reason of the mistake, if the term is over the limit. */
export function whyTooLarge(what: "state" | "message", term: Term): string | undefined {
  if (sizeOf(term) <= VALUES_MAX) return undefined;
  const subject = what === "state" ? "its state has" : "it sent a message with";
  return `${subject} more than ${VALUES_MAX / 1_000},000 values. Check whether a list, map or text grows without end, as when duplicates are kept`;
}
