/** The leader of each term, and the votes of one election. */

import { nodeName } from "../../engine/base/index.ts";
import type { ConsensusElection, ConsensusTerm } from "../assigns/raft-log.ts";
import { electionOf, preElectionOf } from "./ballots.ts";
import type { Context } from "./context.ts";
import type { Attempt } from "./history.ts";
import { votersOf } from "./messages.ts";

/** How long to wait for late replies after an election is decided. */
const SETTLE_US = 250_000;

/** Caches a finished election, so that it is read from the traces only once. */
export interface SettledElection {
  settled: { readonly key: string; readonly election: ConsensusElection } | null;
}

export function termsOf(context: Context): ConsensusTerm[] {
  const shown = context.history.attempts;
  return shown.map((attempt, i) => {
    const { term, leader, candidates, electedUs, waitedUs } = attempt;
    const next = shown.find((later, place) => place > i && later.leader !== null);
    return {
      term,
      leader: leader === null ? null : nodeName(leader),
      candidates: candidates.map(nodeName),
      electedUs,
      untilUs: leader === null ? null : endOf(context, attempt, next),
      waitedUs,
    };
  });
}

/** A leadership ends at the earliest of: stepping down, a fault that stops the node, and the start of the next leaderless gap. */
function endOf({ run, lanes }: Context, attempt: Attempt, next: Attempt | undefined): number | null {
  const { leader, term, electedUs, untilUs } = attempt;
  const lane = leader === null ? undefined : lanes[leader];
  if (lane?.raft?.role.kind === "leader" && lane.term === term && !lane.node.paused) return null;
  // A leader outlasts a pause that ends before its successor's election.
  const stopped = run.faults.find(
    ({ effect, nodes, fromUs, toUs }) =>
      fromUs > (electedUs ?? 0) &&
      nodes.includes(lane?.node.name ?? "") &&
      (effect === "crash" ||
        (effect === "pause" && (toUs === null || toUs >= (next?.startedUs ?? Infinity)))),
  );
  const ends = [untilUs, stopped?.fromUs, next?.electedUs && next.electedUs - (next.waitedUs ?? 0)];
  const known = ends.filter((us) => typeof us === "number");
  return known.length === 0 ? null : Math.max(electedUs ?? 0, Math.min(...known));
}

/** The election of `term`, or the newest if there was none in that term. */
export function readElection(
  memory: SettledElection,
  { run, history, lanes, situation }: Context,
  term: number,
): ConsensusElection | null {
  const asked = history.attempts.find((one) => one.term === term);
  const attempt = asked ?? history.attempts.at(-1);
  const preVote = history.preVotes.at(-1);
  const voters = votersOf(situation.configuration);
  const isOver = attempt === undefined || attempt.leader !== null;
  const isAsking = lanes[preVote?.node ?? -1]?.raft?.role.kind === "pre_candidate";
  // A pre-vote is shown only while there is no leader, because on the minority side of a partition pre-votes never stop.
  if (asked === undefined && preVote !== undefined && isAsking && isOver && situation.leader === null)
    return preElectionOf(run, preVote, voters);
  if (attempt === undefined) return null;
  const key = `${history.branch} ${attempt.term} ${attempt.electedUs}`;
  if (memory.settled?.key === key) return memory.settled.election;
  const election = electionOf(
    run,
    attempt,
    voters,
    history.attempts.find((one) => one.term > attempt.term)?.startedUs,
  );
  if (attempt.electedUs !== null && run.world.nowUs > attempt.electedUs + SETTLE_US)
    memory.settled = { key, election };
  return election;
}
