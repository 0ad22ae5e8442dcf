/** The hook on what agents say in a session: their ballots, and the profiles from which their weights follow. */

import type { Context } from "#beam/kernel/index.ts";
import { asReceived, asSent, defineHook, type MessageRule } from "#foundation/hooks/index.ts";
import type { Proposal } from "../variables/index.ts";
import { entryOf, subjectOf, tagOf } from "./ballot-tags.ts";
import type { Answer, Ballot, Profile, Values } from "./messages.ts";
import { hasSafeguards } from "./safeguards.ts";

export interface BallotSubject {
  readonly proposal: Proposal;
  readonly agent: string;
  /** What the agent was asked to measure; null for a profile. */
  readonly values: Values | null;
}

export type BallotRule = MessageRule<Ballot | Profile, BallotSubject>;

/** A ballot is sent once, by its agent, and received by every representative on its way and by the coordinator. */
export const BALLOT_RULES = defineHook<BallotRule>("ballot_rules");

export function sentClaim<C extends Ballot | Profile>(ctx: Context, claim: C, subject: BallotSubject): C {
  return asSent(BALLOT_RULES.valuesIn(ctx), claim, subject);
}

/** Undefined unless PBFT replicas are going to verify the ballot. */
export function tagFor(ctx: Context, proposal: Proposal, ballot: Ballot | undefined): string | undefined {
  const isTagged = ballot !== undefined && proposal.protocol === "pbft" && hasSafeguards(ctx);
  return isTagged ? tagOf(subjectOf(proposal), entryOf(ballot)) : undefined;
}

/** `candidates` are the values that it was asked about, or undefined if it was asked for its profile. */
export function receivedAnswer(
  ctx: Context,
  answer: Answer,
  { proposal, agent }: Omit<BallotSubject, "values">,
  candidates: readonly Values[] | undefined,
): Answer | undefined {
  const added = BALLOT_RULES.valuesIn(ctx);
  if (added.length === 0) return answer;
  // A ballot that was changed on its way would make the replicas refuse all of them.
  const isAuthentic: BallotRule = {
    accepts: (_, ballot) => tagFor(ctx, proposal, ballot as Ballot) === answer.tag,
  };
  const rules = [...added, isAuthentic];
  if (candidates === undefined) {
    const profile =
      answer.profile && asReceived(ctx, rules, answer.profile, { proposal, agent, values: null });
    return profile && { ...answer, profile };
  }
  const ballots = candidates.flatMap((values, at) => {
    const sent = answer.ballots[at];
    const ballot = sent && asReceived(ctx, rules, sent, { proposal, agent, values });
    return ballot?.agent === agent ? [ballot] : [];
  });
  // A partial answer would take the place of the agent's real one.
  return ballots.length === candidates.length ? { ...answer, ballots } : undefined;
}

/** For ballots that a representative may have passed on. */
export function receivedBallots(
  ctx: Context,
  ballots: readonly Ballot[],
  subject: Omit<BallotSubject, "agent">,
): readonly Ballot[] {
  const rules = BALLOT_RULES.valuesIn(ctx);
  return ballots.flatMap(
    (ballot) => asReceived(ctx, rules, ballot, { ...subject, agent: ballot.agent }) ?? [],
  );
}
