/** What a feature flag of the roadmap is. */

export const LAST_STAGE = 4;

export interface Flag {
  /** In snake case. It is also the name of the flag's parameter. */
  readonly id: string;
  readonly title: string;
  /** The stage from which it is on. Off is always the debt, on its cure. */
  readonly phase: 1 | 2 | 3 | 4;
  /** What it changes, in one sentence. */
  readonly what: string;
  /** Ids of the checkers that may fail once it has been off. Their violations are then expected failures. */
  readonly breaks?: readonly string[];
}
