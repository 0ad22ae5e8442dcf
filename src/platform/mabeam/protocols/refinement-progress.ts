/** How far a refinement has come. Its result reaches the Raft log only at the end, so the session leaves this for observers. */

import {
  type Context,
  type Node,
  type ObservationLog,
  readObservations,
} from "../../../engine/kernel/index.ts";
import { SESSIONS_TRACED } from "../coordination/index.ts";
import type { Round } from "./stop-rules.ts";

export type RefinementProgress = {
  /** Those that have ended. */
  readonly rounds: readonly Pick<Round, "values" | "quality">[];
  /** No further round follows. */
  readonly isVoting: boolean;
};

type Stamped = RefinementProgress & { readonly atUs: number };

const PROGRESS: ObservationLog = {
  name: "refinement_progress",
  keysKept: SESSIONS_TRACED,
  // The log adds the time, because a session's own reading of the clock would change the hash.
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

/** Of the proposal's newest session: after a change of leader, the rounds begin again. Undefined before the first session. */
export function readRefinementProgress(
  nodes: readonly Node[],
  number: number,
): RefinementProgress | undefined {
  return readObservations<Stamped>(nodes, PROGRESS, number).toSorted((a, b) => b.atUs - a.atUs)[0];
}
