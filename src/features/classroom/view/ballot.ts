/** One ballot, with each agent's measurement and vote. */

import { type Node, readObservations } from "../../../engine/kernel/index.ts";
import type { BallotAssigns, SeatAssigns } from "../../../host/assigns/classroom.ts";
import { CAST_VOTES, type CastVote, readAgentStates, readTeam } from "../../../platform/cluster/index.ts";
import { metricOf } from "../../../platform/mabeam/variables/index.ts";
import { STUDENT_BALLOTS, type StudentBallot } from "../model/student-votes.ts";
import { type BallotReading, verdictOn } from "../readings.ts";

export function ballotAssigns(
  nodes: readonly Node[],
  reading: BallotReading | undefined,
): BallotAssigns | null {
  const team = readTeam(nodes);
  const proposal = team.proposals.findLast(({ number }) => number === reading?.proposal);
  if (reading === undefined || proposal === undefined) return null;
  const { name = "Validation loss", isMaximized = false } = metricOf(team, proposal) ?? {};
  const states = readAgentStates(nodes, team);
  const cast = readObservations<CastVote>(nodes, CAST_VOTES, proposal.number);
  const students = readObservations<StudentBallot>(nodes, STUDENT_BALLOTS, proposal.number);
  const shown = (loss: number): number => Number((isMaximized ? -loss : loss).toPrecision(3));
  const seats = proposal.electorate.map(({ agent, incarnation }): SeatAssigns => {
    const isOwn = (one: { readonly agent: string }): boolean => one.agent === agent;
    const { evaluation = null, decision: own = null } = reading.measurements.find(isOwn) ?? {};
    const { accept = [], reject = [] } = students.find(isOwn) ?? {};
    const counted = proposal.votes.find(isOwn);
    const vote = counted ?? cast.findLast(isOwn);
    return {
      agent,
      isDown: vote === undefined && states.get(agent)?.incarnation !== incarnation,
      measured: evaluation && {
        current: shown(evaluation.currentLoss),
        proposed: shown(evaluation.proposedLoss),
      },
      own,
      cast: vote?.decision ?? null,
      isCounted: counted !== undefined,
      accept,
      reject,
    };
  });
  return {
    proposal: proposal.number,
    holdUs: reading.holdUs,
    changes: proposal.changes.map(({ variable, baseValue, value }) => {
      return { variable, from: String(baseValue), to: String(value) };
    }),
    metric: name,
    isMaximized,
    outcome: verdictOn(proposal),
    seats,
  };
}
