/**
 * The three ways to resolve concurrent changes of a variable.
 *
 * | rule | a change | a change made against an outdated version |
 * |---|---|---|
 * | `consensus` | is put to the agents' vote | is refused (compare-and-set) |
 * | `last_write_wins` | takes effect at once | takes effect: the order of the log decides |
 * | `["custom", name]` | takes effect at once | is merged with the current value by the named function |
 *
 * A custom rule names its function because specifications travel through the log as data. The function sees two values
 * and nothing else, and its result is validated like any other value. The name "function" stands for the variable's own
 * `merge`, which is part of the servers' code.
 */

import { isTagged, type Term } from "#beam/kernel/index.ts";

const MERGE_FUNCTIONS = {
  min: (current: number, written: number): number => Math.min(current, written),
  max: (current: number, written: number): number => Math.max(current, written),
} as const;

export type ConflictRule =
  "consensus" | "last_write_wins" | readonly ["custom", keyof typeof MERGE_FUNCTIONS | "function"];

export function isConflictRule(term: Term): boolean {
  if (isTagged(term, "custom"))
    return term[1] === "function" || Object.hasOwn(MERGE_FUNCTIONS, String(term[1]));
  return term === "consensus" || term === "last_write_wins";
}

/** Whether changes of the variable are put to the vote. */
export function needsVote({ conflictRule = "consensus" }: { readonly conflictRule?: ConflictRule }): boolean {
  return conflictRule === "consensus";
}

/** The value that results from a write whose author did not know the current value. */
export function resolveConflict(rule: ConflictRule | undefined, current: Term, written: Term): Term {
  if (typeof rule !== "object" || typeof current !== "number" || typeof written !== "number") return written;
  return rule[1] === "function" ? written : MERGE_FUNCTIONS[rule[1]](current, written);
}
