/**
 * The leader lease (dissertation §6.4.1). A follower that has replied votes for nobody else for the minimum election timeout, so
 * after a quorum replies no other leader can exist for that long, counted from the request.
 *
 * This needs clocks that run at nearly the same rate. Each reply carries the follower's clock, so the leader can detect drift.
 *
 * Invariants
 * - A follower is excluded from the lease when its drift provably exceeds `clockDriftMaxPpm`, whatever the message delays.
 * - After starting a leadership transfer, a leader has no lease for the rest of its term: the transfer lets others vote early.
 */

import type { Draft } from "#beam/base/index.ts";
import type { AppendReply } from "./message.ts";
import { leaderRole, progressOf } from "./progress.ts";
import { quorumIndex } from "./quorum.ts";
import type { RaftConfig } from "./raft-config.ts";
import { hasDefect, type Progress } from "./raft-state.ts";
import type { Turn } from "./turn.ts";

const PPM = 1_000_000;

/** Maximum age, in election timeouts, of the baseline clock reading, so that a change of rate is detected soon. */
const BASE_TIMEOUTS = 10;

/** A follower's clock reading, taken between `fromUs` and `toUs` on the leader's clock. All in µs. */
export type ClockReading = {
  readonly fromUs: number;
  readonly toUs: number;
  readonly clockUs: number;
};

/** The end of the lease on this leader's clock; −Infinity if there is no lease. */
export function leaseEndUs(turn: Turn): number {
  const role = leaderRole(turn);
  const { nowUs } = turn.moment;
  const { config, configuration } = turn.next;
  const isPossible = config.leaseReads && config.preVote && config.checkQuorum;
  if (role === undefined || role.hasOffered || !isPossible) return Number.NEGATIVE_INFINITY;
  const sinceUs = quorumIndex(configuration, (id) => {
    if (id === config.id) return nowUs;
    const progress = progressOf(turn, id);
    if (progress === undefined || progress.followedUs < 0) return Number.NEGATIVE_INFINITY;
    return progress.distrustedUntilUs > nowUs ? Number.NEGATIVE_INFINITY : progress.followedUs;
  });
  return sinceUs + leaseUsOf(config);
}

/** The lease duration: the minimum election timeout on the fastest allowed clock, as measured by the slowest. */
function leaseUsOf(config: RaftConfig): number {
  const { electionTimeoutMinUs, leaseUs = electionTimeoutMinUs, clockDriftMaxPpm } = config;
  if (hasDefect(config, "raft_lease_never_ends")) return Number.POSITIVE_INFINITY;
  return Math.floor((leaseUs * (PPM - clockDriftMaxPpm)) / (PPM + clockDriftMaxPpm));
}

/** Notes what a reply says about the follower's clock. */
export function watchClock(turn: Turn, progress: Draft<Progress>, { echoUs, clockUs }: AppendReply): void {
  const { nowUs } = turn.moment;
  const { config } = turn.next;
  const reading = { fromUs: echoUs, toUs: nowUs, clockUs };
  const base = progress.clock;
  const windowUs = BASE_TIMEOUTS * config.electionTimeoutMinUs;
  const isWrong = base !== null && !couldAgree(base, reading, config.clockDriftMaxPpm);
  if (isWrong) progress.distrustedUntilUs = nowUs + windowUs;
  if (isWrong || base === null || nowUs - base.toUs > windowUs) progress.clock = reading;
}

/** Whether the two readings are consistent with drift within `maxPpm`, wherever in its interval each was taken. */
function couldAgree(base: ClockReading, reading: ClockReading, maxPpm: number): boolean {
  const passedUs = reading.clockUs - base.clockUs;
  const shortestUs = reading.fromUs - base.toUs;
  const longestUs = reading.toUs - base.fromUs;
  return (
    passedUs * (PPM + maxPpm) >= shortestUs * (PPM - maxPpm) &&
    passedUs * (PPM - maxPpm) <= longestUs * (PPM + maxPpm)
  );
}
