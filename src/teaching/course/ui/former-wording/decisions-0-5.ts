/** What the Decisions page of 0.5.0 said and drew about a vote on a live variable, and about the interests' limits. */

import { formatSeconds } from "../../../../analysis/figures/numbers.ts";
import {
  ballotsText,
  isAccepted,
  narratedRule,
  reasonText,
  sentenceOf,
  tallyText,
} from "../../../../analysis/tuning/vote-wording.ts";
import { figureText } from "../../../../analysis/tuning/wording.ts";
import { listed, nodeName, pluralize } from "../../../../engine/base/index.ts";
import { type InterestVote, limitNameOf } from "../../../../platform/cluster/index.ts";
import { placeText } from "../../../../web/picture/search/scales.ts";
import { valueText } from "../../../../web/variables/variable-values.ts";
import { changeText, type Data, type Proposal, RULES } from "./decisions-0-4.ts";
import type { FormerInput, FormerWords } from "./releases.ts";

type Conflict = NonNullable<Data["conflict"]>;
type Interest = Conflict["interests"][number];

export function formerWords({ assigns: { data } }: FormerInput<"coordination">): FormerWords {
  if (data === null || !(data.conflict || data.findings || data.shown?.byInterest)) return {};
  const { shown, conflict, unopened, outage } = data;
  const hasHeadline = unopened === null && outage === null && !conflict?.isOrderPending;
  return {
    outcome: hasHeadline ? outcomeOf(data) : undefined,
    shows: conflict ? conflictLabels(data, conflict) : shown ? tallyLabels(shown) : [],
  };
}

function titleOf({ variables }: Data, name: string): string {
  return variables.find(({ spec }) => spec.name === name)?.title ?? name;
}

function isPast({ limit, quantity }: Interest, level: number | undefined): boolean {
  return limit !== null && level !== undefined && (quantity.isMaximized ? level < limit : level > limit);
}

function brokenLimits({ interests, conflict }: Data): readonly string[] {
  return interests.flatMap(({ id, title, direction, isPastLimit }) => {
    const [side, bound] = direction === "maximize" ? ["below", "minimum"] : ["above", "maximum"];
    const [interest, level] = [conflict?.interests.find((one) => one.id === id), conflict?.recent[id]];
    if (!isPastLimit || conflict?.isCure) return [];
    if (interest?.limit == null || level === undefined) return `“${title}” is ${side} its ${bound}`;
    const { quantity, limit } = interest;
    return isPast(interest, level)
      ? `${quantity.name} is now ${figureText(level, quantity.unit)}, ${side} its ${limitNameOf(quantity, limit)} of ${figureText(limit, quantity.unit)}`
      : [];
  });
}

function searchText(data: Data): string {
  const [first, ...others] = data.activity?.trials.filter(({ verdict }) => verdict === null) ?? [];
  if (first === undefined) return "The agents vote when a trial finds a better value.";
  if (others.length > 0) return `The agents are trying ${others.length + 1} values at once.`;
  const values = first.changes.map(({ variable, value }) => `${titleOf(data, variable)} ${valueText(value)}`);
  return `The agents are trying ${listed(values)} on ${listed(first.leased.map(nodeName))}.`;
}

/** Undefined where today's headline is the same. */
function outcomeOf(data: Data): string | undefined {
  const { shown, conflict, activity, findings } = data;
  if (activity?.isUrgent) return undefined;
  const past = brokenLimits(data);
  if (conflict && past.length > 0 && (activity !== null || !conflict.hasVote)) {
    const { points, interests, outdatedBy } = conflict;
    const isStuck =
      outdatedBy === null &&
      points.length > 0 &&
      points.every(({ levels }) => interests.some((one) => isPast(one, levels[one.id])));
    return `${sentenceOf(past.join(", and "))} ${isStuck ? "No tried value keeps every limit." : searchText(data)}`;
  }
  if (!conflict && activity?.trials.length) return searchText(data);
  if (shown === null || conflict?.hasVote === false) return undefined;
  const isDecided = shown.state === "rejected" || (isAccepted(shown) && shown.state !== "rolled_back");
  if (isDecided && shown.byInterest) return verdictText(data, shown, shown.byInterest);
  return findings ? countText(data, shown) : undefined;
}

function verdictText(data: Data, shown: Proposal, vote: InterestVote): string {
  const rule = narratedRule(vote, shown.state);
  const count = vote.concerned.length === 0 ? "a change has to help somebody" : RULES[data.protocol];
  const among = vote.concerned.length < shown.voters.length ? " affected" : "";
  const how = count ?? `${shown.needed} of ${vote.concerned.length}${among} needed`;
  const grounds = rule ?? `${tallyText(shown)}${data.protocol === "majority" ? "" : `, and ${how}`}`;
  const { length } = shown.voters.filter(({ isCorrected }) => isCorrected);
  const sides = vote.sides.map((side) => ({ ...side, reason: side.narrated.reason }));
  return [
    data.conflict?.isCure && "The objectives are met again.",
    `${changeText(data, shown)} was ${isAccepted(shown) ? "accepted" : "rejected"}: ${grounds}.`,
    data.conflict === null && reasonText({ ...vote, sides }),
    length > 0 && `${pluralize(length, "missing or false ballot")} counted as the evidence says.`,
  ]
    .filter(Boolean)
    .join(" ");
}

function countText(data: Data, shown: Proposal): string {
  const { state, voters, needed, against, probation, isOnProbation } = shown;
  const change = changeText(data, shown);
  if (state === "open")
    return `${change} is being ${shown.byInterest ? "voted on" : "tried on a few nodes; the agents then vote on the result"}.`;
  if (state === "rolled_back")
    return `${change} ${probation === "failed" ? "did harm during its probation, and was" : "was accepted, and later"} rolled back.`;
  if (state === "rejected")
    return `${change} was rejected: ${against} of ${pluralize(voters.length, "agent")} voted against it, so it could not get the ${pluralize(needed, "vote")} it needs.`;
  return `${change} was accepted: ${shown.for} of ${voters.length} voted for it, with ${needed} needed.${isOnProbation ? " It is on probation." : ""}`;
}

function tallyLabels(shown: Proposal): readonly string[] {
  const words = { accept: "voted for", reject: "voted against", abstain: "abstained" };
  const ballots = shown.voters.map(
    ({ agent, decision }) => `${agent} ${decision === null ? "has no vote" : words[decision]}.`,
  );
  const needed = `${shown.needed} of ${shown.voters.length} needed`;
  return [shown.change, "All agents vote on one trial", needed, tallyText(shown), ballots.join(" ")];
}

const STANCES = { accept: "For", reject: "Against", abstain: "Abstains" } as const;

function positionText({ id, quantity }: Interest, vote: InterestVote | undefined): string | undefined {
  const side = vote?.sides.find(({ ballot }) => ballot.interest === id);
  if (side === undefined) return undefined;
  const { ballot, levels, counts, narrated } = side;
  const isSplit = Object.entries(counts).some(([cast, count]) => cast !== ballot.decision && count > 0);
  const stance = isSplit ? ballotsText([side]) : ballot.isVeto ? "Veto" : STANCES[ballot.decision];
  if (ballot.cause === "unaffected") return `${stance}. Not affected.`;
  if (ballot.cause !== "slo" && ballot.cause !== "harm") return `${stance}. ${sentenceOf(narrated.reason)}`;
  const change = `${quantity.name} goes from ${levels.current} to ${levels.candidate}`;
  return levels.current === null ? `${stance}.` : `${stance}. ${sentenceOf(change)}`;
}

function conflictLabels(data: Data, { interests, points, variables, hasVote }: Conflict): readonly string[] {
  const vote = hasVote ? data.shown : null;
  const sides = interests.flatMap((interest) => {
    const { title, agents, quantity, limit } = interest;
    const position = positionText(interest, vote?.byInterest);
    return [
      ...(position ? [`${title}, ${pluralize(agents.length, "agent")}: ${position}`] : []),
      ...(limit === null ? [] : [`${limitNameOf(quantity, limit)} ${figureText(limit, quantity.unit)}`]),
    ];
  });
  if (data.findings === null) return sides;
  const plot = points.flatMap(({ place, levels, isInForce, isProposed, isBase }) => {
    const figures = interests.flatMap(({ id, quantity: { name, unit } }) =>
      levels[id] === undefined ? [] : `${name} ${figureText(levels[id], unit)}`,
    );
    const role = isInForce ? "in force: " : isProposed ? "proposed: " : isBase ? "before: " : "";
    const value = placeText(place);
    return [role + value, `${value}${isInForce ? ", in force," : ""} gives ${figures.join(", ")}.`];
  });
  return [
    `What each ${listed(variables.map((name) => titleOf(data, name)))} gives`,
    ...(vote?.decidedUs == null ? [] : [`The vote at ${formatSeconds(vote.decidedUs / 1e6)}`]),
    ...sides,
    ...plot,
  ];
}
