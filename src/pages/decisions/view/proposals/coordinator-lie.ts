/** What a lying PBFT coordinator has claimed about a proposal, and who has refused it. */

import { type Node, readObservations } from "../../../../engine/kernel/index.ts";
import { TALLY_FACTS, type TallyFact } from "../../../../platform/mabeam/protocols/index.ts";
import type { ShownLie, Voter } from "./assigns.ts";

export function readLie(nodes: readonly Node[], proposalNumber: number): ShownLie | null {
  const facts = readObservations<TallyFact>(nodes, TALLY_FACTS, proposalNumber);
  const told = facts.findLast((fact) => "lie" in fact);
  if (told === undefined) return null;
  const refusals = facts.filter((fact) => "refuser" in fact);
  const refusers = [...new Set(refusals.map(({ refuser }) => refuser))];
  const isReplaced = facts.some((fact) => "replacedUs" in fact);
  return { ...told, isReplaced, refusers, reason: refusals.at(-1)?.reason ?? null };
}

/** The Raft log holds false ballots if the lie has worked, and none while it is being refused. */
export function withRealBallots(voters: readonly Voter[], lie: ShownLie | null): readonly Voter[] {
  if (lie === null) return voters;
  return voters.map((voter) => {
    const decision = lie.real.find(({ agent }) => agent === voter.agent)?.decision ?? null;
    const isMisreported = voter.stage === "counted" && voter.decision === "accept" && decision !== "accept";
    return decision === null && !isMisreported
      ? voter
      : { ...voter, stage: "counted", decision, isMisreported };
  });
}
