/**
 * Sequential models: what a service would answer to one client at a time. A concurrent history is checked against this
 * specification.
 *
 * Contract
 * - States are immutable; `keyOf` returns equal strings exactly for equal states.
 * - `step` is a pure function. For an operation of unknown outcome it does not read `result`.
 * - For operations that the model does not know, `step` returns undefined.
 */

import type { Json } from "#beam/world/client-events.ts";
import type { Operation } from "./operation.ts";

export interface SequentialModel<S> {
  readonly name: string;
  readonly initial: S;
  /** Whether keys are independent, so that each can be checked separately (P-compositionality). */
  readonly isPartitioned: boolean;
  /** The state after the operation; undefined when it could not have had this result here. */
  readonly step: (state: S, operation: Operation) => S | undefined;
  readonly keyOf: (state: S) => string;
  /** Whether the completed operation, given its result, is read-only in every state. */
  readonly isObservation: (operation: Operation) => boolean;
  /**
   * Whether it can matter that `first`, of unknown outcome, came right before `second`. False only when `second` has the
   * same result and leaves the same state without it. It speeds up the search, and defaults to always true.
   */
  readonly unlocks?: (first: Operation, second: Operation) => boolean;
  /**
   * Whether an operation of unknown outcome cannot explain any result in this history, so it can be dropped before the
   * search. It speeds up the search, and defaults to always false.
   */
  readonly explainsNothing?: (unknown: Operation, completed: readonly Operation[]) => boolean;
  /** The state as a person reads it. */
  readonly describe: (state: S) => string;
}

/** The number in a field of a record, if there is one. */
export function numberIn(value: Json, field: string): number | undefined {
  if (value === null || typeof value !== "object" || Array.isArray(value)) return undefined;
  const found = (value as { readonly [key: string]: Json })[field];
  return typeof found === "number" ? found : undefined;
}
