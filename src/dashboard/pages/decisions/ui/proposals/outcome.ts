/** The outcome of the proposal in view, and its cause, in one sentence. */

import { changeText } from "#analysis/incident/response-text.ts";
import { settingsText } from "#analysis/incident/words.ts";
import { decidingRule, groundsText, reasonText, sentenceOf } from "#analysis/narration/vote-wording.ts";
import { figureText } from "#analysis/trials/wording.ts";
import { pluralize } from "#beam/base/index.ts";
import { quorumSize } from "#mabeam/pbft/index.ts";
import { WARNING_TEXTS } from "#mabeam/platform/index.ts";
import { withOutage } from "../../../../parts/picture/outage.ts";
import type { TopicOutcome } from "../../../../parts/picture/topic.tsx";
import { formatDuration } from "../../../../parts/widgets/format.ts";
import type { CoordinationData, Findings, ShownProposal } from "../../view/proposals/assigns.ts";
import { activityOutcome, changingText, forcedText } from "./activity-text.ts";
import { lieOutcome } from "./lie-text.ts";
import { namesText, PROTOCOL_TEXT, proposerText } from "./protocol-text.ts";
import { recountOutcome } from "./recount-text.ts";
import {
  bidsOf,
  isLiar,
  isSwayed,
  isTurnedByWeights,
  liarsIn,
  percent,
  shareFor,
  sumOf,
  verdictByShares,
  verdictOf,
  type Weights,
  weightsOf,
} from "./tally.ts";

export function outcomeOf(data: CoordinationData): TopicOutcome {
  return withOutage(proposalOutcome(data), data.outage, "No proposal can be decided");
}

/** The proposal as the subject of a sentence. */
function nameChange(
  data: CoordinationData,
  { change, changes, needsNoTrial, reasons }: ShownProposal,
): string {
  if (needsNoTrial) return `“${change}”`;
  return data.conflict || reasons ? changingText(data, changes) : change;
}

function proposalOutcome(data: CoordinationData): TopicOutcome {
  const { unopened, protocol } = data;
  const shown = data.shown && { ...data.shown, change: nameChange(data, data.shown) };
  if (unopened?.refusal) return { tone: "warning", text: `Your proposal was refused: ${unopened.refusal}.` };
  if (unopened !== null)
    return { tone: "pending", text: "Your proposal is waiting for the Raft log to commit it." };
  const recounted = data.focus?.kind === "recount" ? recountOutcome(data, data.focus.votes) : undefined;
  if (recounted !== undefined) return recounted;
  const activity = findingsOutcome(data) ?? activityOutcome(data);
  if (activity !== undefined) return activity;
  if (shown === null) return { tone: "neutral", text: `No proposals yet. ${PROTOCOL_TEXT[protocol].rule}` };
  const forced = forcedText(data);
  if (forced !== undefined)
    return { tone: shown.probation === "failed" ? "warning" : "neutral", text: sentenceOf(forced) };
  if (shown.withoutVote !== null && shown.state !== "rolled_back")
    return { tone: "neutral", text: `Set by ${proposerText(shown.by)} without a vote. ${shown.withoutVote}` };
  if (shown.reasons && shown.state === "open" && shown.lie === null)
    return { tone: "pending", text: `${shown.change} is being voted on.` };
  const unusual = lieOutcome(shown) ?? ofRefinement(shown) ?? unusualEnd(shown);
  if (unusual !== undefined) return unusual;
  const weights = weightsOf(shown);
  return (
    (weights && data.focus && ofExpertise(shown, weights)) ??
    ofInterests(shown, data) ??
    (weights && ofLiarsWeight(shown, weights, data.weightCapPercent)) ??
    ofCappedBids(shown) ??
    ofHandover(shown) ??
    ofSavedMessages(shown) ??
    ofTally(shown, data)
  );
}

function ofRefinement({ refinement, change }: ShownProposal): TopicOutcome | undefined {
  if (refinement === null) return undefined;
  const { rounds, isVoting } = refinement;
  const best = rounds.at(-1)?.values.join(", ");
  const step = isVoting ? "the agents are voting" : `round ${rounds.length + 1} is under way`;
  const text = `${change} is being refined: ${step}${best === undefined ? "" : `, and the best value so far is ${best}`}.`;
  return { tone: "pending", text };
}

function unusualEnd({
  state,
  change,
  voters,
  source,
  probation,
  byInterest,
  needsNoTrial,
  undoneBy,
}: ShownProposal): TopicOutcome | undefined {
  if (undoneBy !== undefined)
    return {
      tone: "warning",
      text: `${change} was accepted, but the guard undid it, because ${WARNING_TEXTS[undoneBy]}.`,
    };
  const missing = voters.filter(({ decision }) => decision === null).length;
  switch (state) {
    case "open":
      if (byInterest !== undefined || needsNoTrial)
        return { tone: "pending", text: `${change} is being voted on.` };
      if (source === "live")
        return {
          tone: "pending",
          text: `${change} is being tried on a few nodes; the agents then vote on the result.`,
        };
      return { tone: "pending", text: `${voters.length} agents are measuring ${change} before they vote.` };
    case "expired":
      return {
        tone: "warning",
        text: `${change} timed out undecided; ${missing} of ${pluralize(voters.length, "agent")} cast no vote.`,
      };
    case "withdrawn":
      return { tone: "neutral", text: `${change} was cancelled before it was decided.` };
    case "stale":
      return {
        tone: "neutral",
        text: `${change} was dropped, because ${source && !needsNoTrial ? "a variable that it was measured under" : "the variable"} changed during the vote.`,
      };
    case "rolled_back":
      if (probation === "failed")
        return { tone: "warning", text: `${change} did harm during its probation, and was rolled back.` };
      return { tone: "warning", text: `${change} was accepted, and later rolled back.` };
    default:
      return undefined;
  }
}

function ofInterests(shown: ShownProposal, data: CoordinationData): TopicOutcome | undefined {
  const { byInterest, change, voters, state } = shown;
  if (byInterest === undefined || isSwayed(shown)) return undefined;
  const [verdict, corrected] = [verdictOf(shown), voters.filter(({ isCorrected }) => isCorrected).length];
  const isCountedByHeads = data.protocol === "majority" || decidingRule(byInterest, state) !== undefined;
  const sentences = [
    `${change} was ${verdict}: ${groundsText(shown)}${isCountedByHeads ? "" : `, and ${ruleText(shown, data)}`}.`,
    // The picture of a conflict has each side's reason.
    data.conflict === null && reasonText(byInterest),
    corrected > 0 &&
      `${pluralize(corrected, "missing or false ballot was", "missing or false ballots were")} replaced by the vote that the measurements support.`,
  ];
  return { tone: verdict === "accepted" ? "good" : "neutral", text: sentences.filter(Boolean).join(" ") };
}

const RULES_BETWEEN_INTERESTS: Partial<Record<CoordinationData["protocol"], string>> = {
  weighted: "the larger weight wins",
  hierarchical: "clusters vote as blocks",
  negotiation: "any objection blocks it",
  auction: "the larger sum of bids wins",
};

/** The rule that decides, where that is not a number of votes in favour. */
export function otherRuleOf(
  { byInterest, state, result }: ShownProposal,
  { protocol }: CoordinationData,
): string | undefined {
  if (byInterest === undefined) return undefined;
  if (byInterest.isOverruled) return decidingRule(byInterest, state);
  if (result?.protocol === "weighted" && result.isByHeads) return undefined;
  return byInterest.concerned.length === 0
    ? "a change has to help somebody"
    : RULES_BETWEEN_INTERESTS[protocol];
}

/** Abstentions of unaffected agents do not count towards the votes needed. */
export function ruleText(shown: ShownProposal, data: CoordinationData): string {
  const { length } = shown.byInterest?.concerned ?? shown.voters;
  const among = length < shown.voters.length ? `${length} affected` : length;
  return otherRuleOf(shown, data) ?? `${neededIn(shown, data)} of ${among} needed`;
}

function ofExpertise(shown: ShownProposal, { capped }: Weights): TopicOutcome | undefined {
  if (!isTurnedByWeights(shown) || liarsIn(shown).length > 0) return undefined;
  const verdict = verdictOf(shown);
  const [few, little] = verdict === "accepted" ? ["only ", ""] : ["", "only "];
  const heads = `${few}${shown.for} of ${shown.voters.length} agents voted for it`;
  return {
    tone: "neutral",
    text: `${shown.change} was ${verdict}, although ${heads}: their expertise gives them ${little}${percent(shareFor(capped))} of the weight.`,
  };
}

function ofLiarsWeight(shown: ShownProposal, weights: Weights, capPercent: number): TopicOutcome | undefined {
  const liars = shown.voters.filter(({ fault }) => fault === "forging" || fault === "colluding");
  if (liars.length === 0) return undefined;
  const [claimed, held] = [weights.uncapped, weights.capped].map((shares) => percent(sumOf(shares, isLiar)));
  const who = `${namesText(liars.map(({ agent }) => agent))} lied ${liars.length === 1 ? "its" : "their"} way to ${claimed} of the weight`;
  const verdict = verdictOf(shown);
  if (isSwayed(shown)) {
    const cap = weights.isCapped
      ? `Even capped at ${held}, that`
      : capPercent < 100
        ? "That"
        : "With no cap, that";
    return { tone: "bad", text: `${who}. ${cap} got the proposal ${verdict} against the honest agents.` };
  }
  if (isSwayed(shown, verdictByShares(weights.uncapped)))
    return {
      tone: "good",
      text: `${who}, but the cap cut that to ${held}, so the honest agents ${verdict} the proposal.`,
    };
  return {
    tone: "neutral",
    text: `${who}, which was not enough: the honest agents ${verdict} the proposal.`,
  };
}

function ofCappedBids(shown: ShownProposal): TopicOutcome | undefined {
  const { result, voters } = shown;
  if (result?.protocol !== "auction" || result.caps === undefined || isSwayed(shown)) return undefined;
  const [liars, verdict] = [liarsIn(shown), verdictOf(shown)];
  const isPowerless =
    liars.length > 0 && result.bids.every(({ agent, amount }) => amount === 0 || !liars.includes(agent));
  if (isPowerless)
    return {
      tone: "good",
      text: `${namesText(liars)} lied, but the bids of so few agents do not count, so the honest agents ${verdict} the proposal.`,
    };
  if (2 * shown.for > voters.length) return undefined;
  return {
    tone: "neutral",
    text: `${shown.change} was rejected: ${shown.for} of ${pluralize(voters.length, "agent")} bid for it, and a change takes a majority.`,
  };
}

function ofHandover(shown: ShownProposal): TopicOutcome | undefined {
  const { clusters, voters, durationUs } = shown;
  const end = `the proposal was ${verdictOf(shown)} after ${formatDuration(durationUs)}`;
  const faultOf = (name: string | undefined) => voters.find(({ agent }) => agent === name)?.fault;
  const isStopped = (name: string): boolean => faultOf(name) === "stopped";
  // A successor that is silent too has not taken over.
  const replaced = clusters.filter(
    ({ representatives }) =>
      representatives.length > 1 && faultOf(representatives.at(-1)?.agent) !== "silent",
  );
  if (replaced.length > 0) {
    const lost = replaced.flatMap(({ representatives }) =>
      representatives.slice(0, -1).map(({ agent }) => agent),
    );
    const successors = replaced.flatMap(({ representatives }) => representatives.at(-1)?.agent ?? []);
    const cause = `${lost.length === 1 ? "A representative" : `${lost.length} representatives`} ${lost.every(isStopped) ? "stopped" : "did not report"}`;
    return {
      tone: isSwayed(shown) ? "bad" : "good",
      text: `${cause}; ${namesText(successors)} took over, and ${end}.`,
    };
  }
  const stopped = clusters.flatMap(({ representatives: [first], verdict }) =>
    first !== undefined && verdict === null && isStopped(first.agent) ? first.agent : [],
  );
  if (stopped.length === 0) return undefined;
  const text = `${namesText(stopped)} stopped, but the other clusters were enough: ${end}, with no handover.`;
  return { tone: "good", text };
}

/** What clusters have saved in a vote without faults, in which most agents got their way. */
function ofSavedMessages(shown: ShownProposal): TopicOutcome | undefined {
  const { change, clusters, voters, fanIn } = shown;
  const verdict = verdictOf(shown);
  const outvoted = verdict === "accepted" ? shown.against : shown.for;
  const isPlain = voters.every(({ fault }) => fault === null) && 2 * outvoted <= voters.length;
  if (clusters.length === 0 || !isPlain || fanIn === 0 || fanIn >= voters.length) return undefined;
  return {
    tone: verdict === "accepted" ? "good" : "neutral",
    text: `${change} was ${verdict} with at most ${pluralize(fanIn, "message")} to any one process; without clusters, one would get up to ${voters.length} ballots.`,
  };
}

function ofTally(shown: ShownProposal, data: CoordinationData): TopicOutcome {
  const verdict = verdictOf(shown);
  const start = `${shown.change} was ${verdict}`;
  if (isSwayed(shown))
    return {
      tone: "bad",
      text: `${start} against most honest agents, because ${namesText(liarsIn(shown))} lied.`,
    };
  const text = `${start}: ${causeOf(shown, data)}.${shown.isOnProbation ? " It is on probation." : ""}`;
  return { tone: verdict === "accepted" ? "good" : "neutral", text };
}

/** Votes in favour that the protocol needs. */
export function neededIn(
  { needed, voters, byInterest }: ShownProposal,
  { protocol }: CoordinationData,
): number {
  return protocol === "pbft" ? quorumSize((byInterest?.concerned ?? voters).length) : needed;
}

function causeOf(shown: ShownProposal, data: CoordinationData): string {
  const { result, voters, clusters, against } = shown;
  const [weights, bids, verdict] = [weightsOf(shown), bidsOf(shown), verdictOf(shown)];
  if (weights !== undefined)
    return `agents with ${percent(shareFor(weights.capped))} of the weight voted for it`;
  if (bids !== undefined) return `${percent(shareFor(bids))} of the amount bid was for it`;
  if (clusters.length > 0) {
    const size = clusters.flatMap((one) => (one.verdict === verdict ? one.groups.flat() : [])).length;
    const cause = `clusters with ${size} of ${pluralize(voters.length, "agent")} voted ${verdict === "accepted" ? "for" : "against"} it`;
    const silent = voters.filter(({ fault }) => fault === "silent").length;
    // Honest agents whose votes came late or not at all may have been in favour too.
    const isMinority = verdict === "accepted" && 2 * (against + silent) > voters.length;
    return isMinority ? `${cause}, although only ${pluralize(shown.for, "agent")} did` : cause;
  }
  const objectors = result?.protocol === "negotiation" ? (result.offers.at(-1)?.objectors ?? []) : [];
  if (objectors.length > 0) return `${namesText(objectors)} still objected to the last offer`;
  const needed = neededIn(shown, data);
  if (verdict === "rejected")
    return `${against} of ${pluralize(voters.length, "agent")} voted against it, so it could not get the ${pluralize(needed, "vote")} it needs`;
  const asked = shown.changes[0]?.proposedValue;
  const rule = `of ${voters.length} voted for it, with ${needed} needed`;
  if (asked === undefined) return `${shown.for} ${rule}`;
  const late = shown.byInterest
    ? []
    : voters.filter(({ stage, decision }) => stage === "late" && decision === "accept");
  return `the agents amended the proposed ${asked}, and ${shown.for + late.length} ${rule}`;
}

// The headline of a vote that the measurements have decided: what the agents did, and why. The Overview tells the incident.

/** What the agents did with the proposal, as the rest of a sentence that begins with "The agents". */
function deedText({ state, by, undoneBy }: ShownProposal, findings: Findings): string {
  const values = `${by === "user" ? "your proposal of " : ""}${settingsText(findings.changes)}`;
  if (state === "open") return `are voting on ${values}`;
  if (state === "rejected") return `rejected ${values}`;
  if (undoneBy) return `accepted ${values}, but the guard undid it, because ${WARNING_TEXTS[undoneBy]}`;
  if (state === "rolled_back") return `accepted ${values}, but it was later rolled back`;
  return by === "user" || state === "accepted" ? `accepted ${values}` : changeText(findings);
}

/** What the candidate's trial has measured. */
function trialText({ state, probation }: ShownProposal, { finding, quantity, pooled }: Findings): string {
  if (state === "rolled_back") return probation === "failed" ? "It did harm during its probation." : "";
  if (finding !== null) return `It ${finding}.`;
  if (pooled === null) return "";
  const [before, after] = [pooled.before, pooled.after].map((one) => figureText(one, quantity.unit));
  if (before === after) return `In its trial, the ${quantity.name} stayed at ${before}.`;
  const isGain = pooled.after > pooled.before === quantity.isMaximized;
  const doubt = isGain && state === "rejected" ? ", which was not enough" : "";
  return `In its trial, the ${quantity.name} ${pooled.after > pooled.before ? "rose" : "fell"} from ${before} to ${after}${doubt}.`;
}

function toneOf({ state, undoneBy }: ShownProposal, { rows, isCure }: Findings): TopicOutcome["tone"] {
  if (state === "rolled_back" || undoneBy) return "warning";
  if (state === "open") return "pending";
  const isFlawed = rows.some(({ role, isFailing }) => role === "candidate" && isFailing);
  return state === "rejected" || (isFlawed && !isCure) ? "neutral" : "good";
}

function findingsOutcome({ shown, findings }: CoordinationData): TopicOutcome | undefined {
  if (shown === null || findings === null) return undefined;
  const hasFailed = shown.state === "rejected" || shown.state === "rolled_back";
  const sentences = [
    findings.isCure && "The service missed an objective.",
    `The agents ${deedText(shown, findings)}.`,
    // If the change restored an objective, the picture already shows the trial's figures.
    (hasFailed || !findings.isCure) && trialText(shown, findings),
  ];
  return { tone: toneOf(shown, findings), text: sentences.filter(Boolean).join(" ") };
}
