/** V2 and V3: whose votes count, and that a decision is what the rule says of them. */

import { needsVote, tallyOf, VOTING_RULES, variableOf, verdictOfTally } from "../variables/index.ts";
import { firstProblem, variablesChecker } from "./variables-checker.ts";

const SOURCE = "Agreement on variables, invariant";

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
      firstProblem(proposals, ({ number, votes, electorate }) => {
        const voters = new Set<string>();
        const electors = new Map(electorate.map(({ agent, incarnation }) => [agent, incarnation]));
        return firstProblem(votes, ({ agent, incarnation }) => {
          if (voters.has(agent)) return `${node.name} counts two votes of ${agent} on proposal ${number}`;
          voters.add(agent);
          return electors.get(agent) === incarnation
            ? undefined
            : `${node.name} counts a vote of ${agent}, which is not in the electorate of proposal ${number}`;
        });
      }),
  }),
);

/** V3. The verdicts of protocols are checked against their own rules, in `../protocols/checkers.ts`. */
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
      firstProblem(proposals, ({ number, changes, rule, protocol, electorate, votes, transitions }) => {
        if (protocol !== undefined) return undefined;
        if (!changes.some(({ variable }) => needsVote(variableOf(after, variable)?.spec ?? {})))
          return undefined;
        const decided = transitions.find(({ state }) => state === "accepted" || state === "rejected");
        if (decided === undefined) return undefined;
        const counted = votes.filter(({ index }) => index <= decided.index);
        const verdict = verdictOfTally(VOTING_RULES[rule], tallyOf(electorate, counted));
        if (verdict === decided.state) return undefined;
        const accepts = counted.filter(({ decision }) => decision === "accept").length;
        const said = `${accepts} of ${electorate.length} in favour`;
        return `${node.name} holds proposal ${number} as ${decided.state} with ${said}: by ${rule} it is ${verdict ?? "undecided"}`;
      }),
  }),
);
