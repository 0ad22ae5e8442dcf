/** What the Decisions page of 0.4.0 said about a vote between interests. */

import {
  ballotOf,
  ballotsText,
  isAccepted,
  isByInterest,
  sentenceOf,
} from "../../../../analysis/tuning/vote-wording.ts";
import { listed, pluralize } from "../../../../engine/base/index.ts";
import type { InterestVote } from "../../../../platform/cluster/index.ts";
import { valueText } from "../../../../web/variables/variable-values.ts";
import type { FormerInput, FormerWords } from "./releases.ts";
import { fullTallyText, reasonText } from "./votes-0-4.ts";

export type Data = NonNullable<FormerInput<"coordination">["assigns"]["data"]>;
export type Proposal = NonNullable<Data["shown"]>;

export const RULES: Partial<Record<Data["protocol"], string>> = {
  weighted: "the larger weight wins",
  hierarchical: "clusters vote as blocks",
  negotiation: "any objection blocks it",
  auction: "the larger sum of bids wins",
};

export function formerWords({ assigns: { data } }: FormerInput<"coordination">): FormerWords {
  const vote = data?.shown?.byInterest;
  if (!data?.shown || vote === undefined) return {};
  const isHeadline = data.activity === null && data.unopened === null;
  return {
    outcome: isHeadline ? outcomeOf(data, data.shown, vote) : undefined,
    shows: positionsOf(data, data.shown, vote),
  };
}

export function changeText({ conflict, variables }: Data, { change, changes }: Proposal): string {
  const texts = changes.map(({ variable, baseValue, value }) => {
    const title = variables.find(({ spec }) => spec.name === variable)?.title ?? variable;
    return `${title} from ${valueText(baseValue)} to ${valueText(value)}`;
  });
  return conflict ? `Changing ${listed(texts)}` : change;
}

function isDecided(proposal: Proposal): boolean {
  return isAccepted(proposal) || proposal.state === "rejected";
}

function outcomeOf(data: Data, proposal: Proposal, vote: InterestVote): string | undefined {
  const { state, voters, isOnProbation } = proposal;
  const change = changeText(data, proposal);
  if (state === "open") return `${change} is being voted on. ${reasonText(vote)}`;
  if (!isDecided(proposal) || state === "rolled_back") return undefined;
  const rule = !vote.isOverruled && vote.concerned.length > 0 && isByInterest(vote) && RULES[data.protocol];
  const grounds = `${fullTallyText(proposal, voters)}${rule ? `, and ${rule}` : ""}`;
  const verdict = isAccepted(proposal) ? "accepted" : "rejected";
  return `${change} was ${verdict}: ${grounds}. ${reasonText(vote)}${isOnProbation ? " It is on probation." : ""}`;
}

/** How each interest has voted, and why. */
function positionsOf({ conflict }: Data, proposal: Proposal, vote: InterestVote): readonly string[] {
  const uncounted = isDecided(proposal) ? proposal.voters.filter((one) => ballotOf(one, vote) === null) : [];
  return (conflict?.hasVote ? conflict.interests : []).flatMap(({ id, title, agents, quantity }) => {
    const side = vote.sides.find(({ ballot }) => ballot.interest === id);
    if (side === undefined) return [];
    const { ballot, levels } = side;
    const { length } = uncounted.filter(({ agent }) => side.agents.includes(agent));
    const isCure = ballot.cause === "slo";
    const sentences = [
      `${ballotsText([side])}${length > 0 ? `, ${length} not needed` : ""}`,
      ...(isCure && levels.current !== null
        ? [`${quantity.name} ${levels.current} → ${levels.candidate}`]
        : []),
      isCure ? "Curing a missed objective comes before any interest" : ballot.reason,
    ];
    return `${title}, ${pluralize(agents.length, "agent")}: ${sentences.map(sentenceOf).join(" ")}`;
  });
}
