/**
 * Records the progress of iterative refinement, the protocol in which agents improve a proposal in rounds and then vote on it.
 * The pages need this record because the Raft log gets only the final result.
 */

import { type Context, type Node, type ObservationLog, readObservations } from "#beam/kernel/index.ts";
import { SESSIONS_TRACED } from "../coordination/index.ts";
import type { Round } from "./stop-rules.ts";

export type RefinementProgress = {
  /** The rounds that have ended. */
  readonly rounds: readonly Pick<Round, "values" | "quality">[];
  /** Whether the rounds are over and the vote has begun. */
  readonly isVoting: boolean;
};

type Stamped = RefinementProgress & { readonly atUs: number };

const PROGRESS: ObservationLog = {
  name: "refinement_progress",
  keysKept: SESSIONS_TRACED,
  // The log adds the time, because reading the clock in the session's process would change the hash by which a replay is verified.
  reduce: (_earlier, newest, atUs) => ({ ...(newest as RefinementProgress), atUs }),
};

export function observeProgress(
  ctx: Context,
  number: number,
  { rounds, isVoting }: RefinementProgress,
): void {
  const ended = rounds.map(({ values, quality }) => ({ values, quality }));
  ctx.observe(PROGRESS, number, { rounds: ended, isVoting });
}

/**
 * The progress of the proposal with this `number`, from its newest session (one attempt to decide it); undefined if none is
 * recorded. After a change of leader, a new session begins the rounds again.
 */
export function readRefinementProgress(
  nodes: readonly Node[],
  number: number,
): RefinementProgress | undefined {
  return readObservations<Stamped>(nodes, PROGRESS, number).toSorted((a, b) => b.atUs - a.atUs)[0];
}
