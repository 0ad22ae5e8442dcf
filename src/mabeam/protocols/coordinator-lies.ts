/** A PBFT coordinator that wants another verdict than the ballots give, or none. It has no key except its own. */

import type { Context, Node, ObservationLog } from "#beam/kernel/index.ts";
import { type FlagValues, flagValue, readFlag } from "#foundation/feature-flags/index.ts";
import { localView, SESSIONS_TRACED } from "../coordination/index.ts";
import { quorumSize } from "../pbft/index.ts";
import type { Proposal } from "../variables/index.ts";
import { entryOf, subjectOf, tagOf } from "./ballot-tags.ts";
import { type Ballot, COORDINATOR } from "./messages.ts";
import type { SessionSpec } from "./session.ts";

/** What the coordinator does with the ballots. With `ignore` it skips the replicas, and `count` is the honest way. Runs store the position. */
export const BALLOT_HANDLINGS = [
  "forge",
  "alter",
  "replay",
  "duplicate",
  "ignore",
  "count",
  "stall",
  "withhold",
] as const;
export type BallotHandling = (typeof BALLOT_HANDLINGS)[number];
export type Lie = Exclude<BallotHandling, "count">;

/** It travels with the feature flags, so it holds for the coordinator of whichever node leads. */
const LABEL = `byzantine.${COORDINATOR}`;

export function handlingFlags(handling: BallotHandling): FlagValues {
  return { [LABEL]: BALLOT_HANDLINGS.indexOf(handling) };
}

/** The standby coordinator is not corrupt. */
export function lieOf(ctx: Context, { isStandby }: SessionSpec): Lie | undefined {
  if (isStandby === true) return undefined;
  const handling = BALLOT_HANDLINGS[Number(flagValue(ctx, LABEL))];
  return handling === "count" ? undefined : handling;
}

/** For observers: whether the coordinator was ever told how to handle ballots. */
export function wasCorrupted(nodes: readonly Node[]): boolean {
  return nodes.some((node) => readFlag(node, LABEL) !== undefined);
}

/** A lie of the coordinator, its refusal by a replica, the engine or the Raft log, or its replacement. */
export type TallyFact =
  | {
      readonly lie: Lie;
      readonly atUs: number;
      readonly real: readonly Pick<Ballot, "agent" | "decision">[];
      /** The agents that it lists as in favour. */
      readonly claimed: readonly string[];
    }
  | { readonly refuser: string; readonly reason: string }
  | { readonly replacedUs: number };

/** By the number of the proposal. */
export const TALLY_FACTS: ObservationLog = { name: "tally_facts", keysKept: SESSIONS_TRACED };

/** The tag is undefined in a run without safeguards. */
export type Held = { readonly ballot: Ballot; readonly tag: string | undefined };

const IN_FAVOUR = { decision: "accept", margin: 0, gain: 0, objects: false } as const;

/** What it hands the replicas in place of the real ballots. */
export function falsified(
  ctx: Context,
  lie: Lie,
  proposal: Proposal,
  real: readonly Held[],
): readonly Held[] {
  switch (lie) {
    case "forge":
      return proposal.electorate.map(({ agent, incarnation }) => {
        const ballot = { agent, incarnation, score: 0, reason: "forged by the coordinator", ...IN_FAVOUR };
        return { ballot, tag: tagOf(subjectOf(proposal), entryOf(ballot), COORDINATOR) };
      });
    case "alter":
      return real.map(({ ballot, tag }) => ({ ballot: { ...ballot, decision: "accept" }, tag }));
    case "replay":
      return real.map((one) =>
        one.ballot.decision === "accept" ? one : (earlierAccept(ctx, one.ballot) ?? one),
      );
    case "duplicate": {
      const inFavour = real.find(({ ballot }) => ballot.decision === "accept");
      return inFavour === undefined ? real : proposal.electorate.map(() => inFavour);
    }
    case "withhold": {
      const surplus = real
        .filter(({ ballot }) => ballot.decision === "accept")
        .slice(quorumSize(proposal.electorate.length) - 1);
      return real.filter((one) => !surplus.includes(one));
    }
    case "ignore":
    case "stall":
      return real;
  }
}

/** The agent's newest ballot in favour of an earlier proposal, with the tag that it had then, which is no secret. */
function earlierAccept(ctx: Context, { agent, incarnation }: Ballot): Held | undefined {
  for (const earlier of localView(ctx).proposals.toReversed()) {
    const vote = earlier.votes.find((one) => one.agent === agent && one.decision === "accept");
    if (vote === undefined) continue;
    const ballot = { agent, incarnation, score: vote.score, reason: vote.reason, ...IN_FAVOUR };
    return { ballot, tag: tagOf(subjectOf(earlier), entryOf(ballot)) };
  }
  return undefined;
}
