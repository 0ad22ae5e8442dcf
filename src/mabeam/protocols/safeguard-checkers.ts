/** The invariant that PBFT's verified ballots are there to keep. */

import type { Node } from "#beam/kernel/index.ts";
import type { Checker } from "#beam/world/checkers/checker.ts";
import { AppendMap } from "#beam/world/checkers/memory/append-map.ts";
import { firstProblem, variablesChecker } from "../checkers/index.ts";
import { quorumSize } from "../pbft/index.ts";
import type { Proposal } from "../variables/index.ts";
import { EQUIVOCATING } from "./byzantine.ts";
import { SOURCE, VERDICT_FOLLOWS_RULE, VOTES_WERE_CAST, voterIn } from "./checkers.ts";
import { wasCorrupted } from "./coordinator-lies.ts";
import { ballotOn } from "./participant.ts";
import { hasSafeguards } from "./safeguards.ts";

export const QUORUM_VOTED = "pbft_quorum_voted";

/** Between interests, abstainers and limits change what it takes, and the tuning loop has the invariants. */
function isAcceptedByPbft({ protocol, stakes, transitions }: Proposal): boolean {
  return protocol === "pbft" && stakes === undefined && transitions[1]?.state === "accepted";
}

/** Asks the agents' own memories. One that has ended since may have been in favour, and an equivocating one was. */
function missingQuorum(nodes: readonly Node[], proposal: Proposal): string | undefined {
  const { electorate, number } = proposal;
  const inFavour = electorate.filter((elector) => {
    const voter = voterIn(nodes, proposal, elector);
    const ballot = ballotOn(voter?.participant, proposal);
    return voter === undefined || ballot?.decision === "accept" || ballot?.reason === EQUIVOCATING;
  }).length;
  const quorum = quorumSize(electorate.length);
  return inFavour >= quorum
    ? undefined
    : `proposal ${number} was accepted with ${inFavour} of ${electorate.length} agents in favour; it takes ${quorum}`;
}

const quorumVoted = variablesChecker(
  {
    id: QUORUM_VOTED,
    title: "PBFT quorum: a value is accepted only if a quorum of different agents has voted for it.",
    source: SOURCE,
    appliesTo: ({ proposals }) => proposals.some(isAcceptedByPbft),
  },
  ({ nodes }) => {
    const seen = new AppendMap<string, true>();
    const problemWith = (proposal: Proposal): string | undefined => {
      if (!isAcceptedByPbft(proposal) || seen.has(proposal.id)) return undefined;
      seen.set(proposal.id, true);
      return missingQuorum(nodes, proposal);
    };
    return { memory: [seen], ofChange: ({ proposals }) => firstProblem(proposals, problemWith) };
  },
);

export const SAFEGUARD_CHECKERS: readonly Checker[] = [quorumVoted];

/** Without safeguards, a lying coordinator is meant to break these invariants. */
export function whyLieExpected(checker: string, nodes: readonly Node[]): string | undefined {
  const isExpected =
    [QUORUM_VOTED, VOTES_WERE_CAST, VERDICT_FOLLOWS_RULE].includes(checker) &&
    wasCorrupted(nodes) &&
    !nodes.some(hasSafeguards);
  return isExpected ? "protocolSafeguards is off" : undefined;
}
