/**
 * The contract of state-based CRDTs (Shapiro, Preguiça, Baquero, Zawirski 2011): data that every node changes without
 * coordination, and that converges once all changes have been received.
 *
 * Every kind guarantees
 * - `merge` is commutative, associative and idempotent; the order and number of messages do not matter.
 * - State only grows: merging a state with a later one of itself gives the later one.
 * - An actor id belongs to one server at a time.
 * - `apply` is total: an unknown operation is refused with a message.
 */

import type { Result } from "#beam/base/index.ts";
import type { Term } from "#beam/kernel/index.ts";

export interface Mergeable<S extends Term> {
  readonly initial: S;
  readonly apply: (state: S, actor: string, operation: readonly Term[]) => Result<S, string>;
  readonly merge: (a: S, b: S) => S;
  /** What a reader sees. */
  readonly valueOf: (state: S) => Term;
}
