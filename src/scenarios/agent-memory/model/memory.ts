/** What an agent remembers. It lives in the agent's checkpoint, so it is saved and replicated with the model. */

import { type AgentState, roleState } from "#mabeam/platform/index.ts";
import type { Decision } from "#mabeam/variables/index.ts";
import type { Entry, Neighbour, Outcome, Situation } from "./vector-store.ts";

export type Retrieval = {
  readonly id: string;
  readonly atUs: number;
  readonly situation: Situation;
  readonly neighbours: readonly Neighbour[];
  /** The value of `stored` at the time. */
  readonly stored: number;
} & (
  | { readonly kind: "trial"; readonly isSkipped: boolean }
  | {
      readonly kind: "vote";
      readonly measured: Outcome;
      /** With the neighbours within the radius. */
      readonly pooled: Outcome;
      readonly without: Decision;
      readonly decision: Decision;
    }
);

export type Memory = {
  /** Oldest first. */
  readonly entries: readonly Entry[];
  /** Entries ever added, including those dropped since. */
  readonly stored: number;
  /** The newest of each kind, oldest first. */
  readonly retrievals: readonly Retrieval[];
  /** Numbers the agent's entries and retrievals. */
  readonly sequence: number;
  readonly trialsRun: number;
  readonly trialsSkipped: number;
  readonly votesChanged: number;
};

export const EMPTY_MEMORY: Memory = {
  entries: [],
  stored: 0,
  retrievals: [],
  sequence: 0,
  trialsRun: 0,
  trialsSkipped: 0,
  votesChanged: 0,
};

/** While a trial runs, the process keeps the situation in which it began. */
export const MEMORY_STATE = roleState<Situation | null, Memory>("memory");

export function memoryIn(checkpoint: AgentState["learnt"]): Memory {
  return MEMORY_STATE.saved(checkpoint) ?? EMPTY_MEMORY;
}
