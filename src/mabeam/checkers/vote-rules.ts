/** V2 and V3: whose votes count, and that a decision is what the rule says of them. */

import { memoizeByObject } from "#beam/base/index.ts";
import {
  needsVote,
  type Proposal,
  tallyOf,
  VOTING_RULES,
  variableOf,
  verdictOfTally,
} from "../variables/index.ts";
import { firstProblem, variablesChecker } from "./variables-checker.ts";

const SOURCE = "Agreement on variables, invariant";

/** Memoised, like the recount below, because the replicas of a proposal are usually one object. */
const wrongVoteIn = memoizeByObject(({ votes, electorate }: Proposal): string | null => {
  const voters = new Set<string>();
  const electors = new Map(electorate.map(({ agent, incarnation }) => [agent, incarnation]));
  for (const { agent, incarnation } of votes) {
    if (voters.has(agent)) return `two votes of ${agent} on`;
    voters.add(agent);
    if (electors.get(agent) !== incarnation) return `a vote of ${agent}, which is not in the electorate of`;
  }
  return null;
});

const wrongDecisionOf = memoizeByObject(
  ({ rule, electorate, votes, transitions }: Proposal): string | null => {
    const decided = transitions.find(({ state }) => state === "accepted" || state === "rejected");
    if (decided === undefined) return null;
    const counted = votes.filter(({ index }) => index <= decided.index);
    const verdict = verdictOfTally(VOTING_RULES[rule], tallyOf(electorate, counted));
    if (verdict === decided.state) return null;
    const accepts = counted.filter(({ decision }) => decision === "accept").length;
    return `${decided.state} with ${accepts} of ${electorate.length} in favour: by ${rule} it is ${verdict ?? "undecided"}`;
  },
);

/** V2. */
export const votesCountOnce = variablesChecker(
  {
    id: "variables_votes_count_once",
    title: "One vote per agent: a vote counts once, and only from the incarnation in the electorate.",
    source: `${SOURCE} V2`,
    appliesTo: ({ proposals }) => proposals.some(({ votes }) => votes.length > 0),
  },
  () => ({
    memory: [],
    ofChange: ({ proposals }, node) =>
      firstProblem(proposals, (proposal) => {
        const wrong = wrongVoteIn(proposal);
        return wrong === null ? undefined : `${node.name} counts ${wrong} proposal ${proposal.number}`;
      }),
  }),
);

/** V3. The verdicts of protocols are checked against their own rules, in `../protocols/checkers.ts`, and those between interests by the tuning loop's invariants. */
export const decisionFollowsRule = variablesChecker(
  {
    id: "variables_decision_follows_rule",
    title:
      "Vote tally: a proposal is accepted or rejected exactly as its voting rule and the counted votes require.",
    source: `${SOURCE} V3`,
    appliesTo: ({ proposals }) =>
      proposals.some(
        ({ protocol, votes, transitions }) =>
          protocol === undefined &&
          votes.length > 0 &&
          transitions.some(({ state }) => state === "accepted" || state === "rejected"),
      ),
  },
  () => ({
    memory: [],
    ofChange: ({ after, proposals }, node) =>
      firstProblem(proposals, (proposal) => {
        const { number, changes, protocol, isForced, stakes } = proposal;
        if (protocol !== undefined || isForced || stakes !== undefined) return undefined;
        if (!changes.some(({ variable }) => needsVote(variableOf(after, variable)?.spec ?? {})))
          return undefined;
        const wrong = wrongDecisionOf(proposal);
        return wrong === null ? undefined : `${node.name} holds proposal ${number} as ${wrong}`;
      }),
  }),
);
