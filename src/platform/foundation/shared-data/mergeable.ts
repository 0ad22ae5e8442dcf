/**
 * The contract of mergeable data (state-based CRDTs): data that every node changes without asking anybody, and that comes
 * out the same wherever all changes have been heard (Shapiro, Preguiça, Baquero, Zawirski 2011).
 *
 * Promised by every kind
 * - `merge` is commutative, associative and idempotent; the order and number of messages do not matter.
 * - What was heard stays heard: merging a state with a later one of itself gives the later one.
 * - An actor's operations are its own: no two servers ever act under one name at once.
 * - `apply` is total: an operation it does not know is refused with a sentence.
 */

import type { Result } from "../../../engine/base/index.ts";
import type { Term } from "../../../engine/kernel/index.ts";

export interface Mergeable<S extends Term> {
  readonly initial: S;
  readonly apply: (state: S, actor: string, operation: readonly Term[]) => Result<S, string>;
  readonly merge: (a: S, b: S) => S;
  /** What a reader sees. */
  readonly valueOf: (state: S) => Term;
}
