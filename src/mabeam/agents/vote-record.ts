/** What observers keep of each vote, so that it reads the same after its agents and nodes have crashed. By proposal number. */

import type { ObservationLog } from "#beam/kernel/index.ts";
import type { Decision } from "../variables/index.ts";
import type { Evaluation } from "./agent-state.ts";

/** As many as the replicated state keeps. */
const PROPOSALS_KEPT = 200;

export const CAST_VOTES: ObservationLog = { name: "cast_votes", keysKept: PROPOSALS_KEPT };
export const VOTE_TIMINGS: ObservationLog = { name: "vote_timings", keysKept: PROPOSALS_KEPT };

export type CastVote = {
  readonly agent: string;
  readonly atUs: number;
  /** The values that it is about, which a protocol may have amended since. */
  readonly values: string;
  readonly decision: Decision;
  readonly reason: string;
  readonly evaluation: Evaluation | null;
};
