/** Why? for a proposal: what its trial measured, how each side voted on that, and what came of it. */

import { formatNumber } from "#analysis/figures/numbers.ts";
import { answersTo } from "#analysis/narration/request-tracking.ts";
import { variableNames } from "#analysis/narration/variable-wording.ts";
import {
  ballotsText,
  decidingRule,
  isAccepted,
  isByInterest,
  tallyText,
} from "#analysis/narration/vote-wording.ts";
import { eventIdText } from "#analysis/narration/why.ts";
import { eventsOfNames } from "#analysis/run/event-index.ts";
import type { InputNote } from "#analysis/run/input-note.ts";
import type { Run } from "#analysis/run/run.ts";
import { listed, nodeName, pluralize } from "#beam/base/index.ts";
import type { World } from "#beam/world/world.ts";
import {
  NO_REASON,
  ownTeamOf,
  type ProposalReading,
  readEvidence,
  readFinding,
  readProposals,
  readTeam,
  readTuning,
} from "#mabeam/platform/index.ts";
import type { Trial } from "#mabeam/tuning/model/index.ts";

/** The sentences that explain a vote's outcome. Empty until a vote has decided the proposal. */
export function voteSteps(world: World, id: string): readonly string[] {
  const [proposal] = readProposals(world.nodes, 1, id);
  if (proposal === undefined || proposal.withoutVote !== null) return [];
  if (proposal.state !== "rejected" && !isAccepted(proposal)) return [];
  const { byInterest } = proposal;
  const sides = isByInterest(byInterest)
    ? byInterest.sides.map((side) => `“${side.title}” (${ballotsText([side])}): ${side.reason}.`)
    : [];
  const result = isAccepted(proposal) ? "accepted" : "rejected, and changed nothing";
  const rule = decidingRule(byInterest, proposal.state);
  return [
    trialText(world, proposal),
    ...sides,
    rule
      ? `The proposal was ${result}: ${rule}.`
      : `${neededText(proposal)}With ${tallyText(proposal)}, the proposal was ${result}.`,
  ];
}

/** What the trial of a proposal measured, and the proposal's id. Undefined without a trial. */
export function evidenceOf(
  world: World,
  number: number,
): { readonly id: string; readonly text: string } | undefined {
  const { id } = readTeam(world.nodes).proposals.find((one) => one.number === number) ?? {};
  const [proposal] = id === undefined ? [] : readProposals(world.nodes, 1, id);
  if (proposal === undefined || decidingTrial(world.nodes, proposal.id) === undefined) return undefined;
  return { id: proposal.id, text: trialText(world, proposal) };
}

function decidingTrial(nodes: World["nodes"], id: string): Trial | undefined {
  return readTuning(nodes).trials.findLast(
    ({ proposal, purpose }) => proposal === id && (purpose === "vote" || purpose === "search"),
  );
}

function neededText({ protocol, needed }: ProposalReading): string {
  return protocol === "majority" && needed > 0 ? `It needed ${pluralize(needed, "vote")}. ` : "";
}

function trialText(
  { nodes, scenario }: World,
  { id, changes, votes, byInterest, state, range, isInForce }: ProposalReading,
): string {
  const change = variableNames(scenario).settings(changes);
  if (range) return `The agents voted on ${change}, which needs no trial.`;
  if (isInForce) return `The controller had set ${change} already, so it needed no trial.`;
  const trial = decidingTrial(nodes, id);
  if (trial === undefined) {
    const example = votes.find(({ decision }) => decision === (state === "rejected" ? "reject" : "accept"));
    const reason = example?.reason ? ` The reason of ${example.agent} was: ${example.reason}.` : "";
    // A user's own agents vote as their code says, which need not compare anything.
    if (ownTeamOf(nodes[0]))
      return `The agents voted on ${change}.${example?.reason === NO_REASON ? "" : reason}`;
    return `The agents compared ${change} with the value in force.${reason}`;
  }
  const finding = readFinding(nodes, trial);
  if (finding !== undefined) return `The agents found that ${change} ${finding}.`;
  const tried = `${listed(trial.leased.map(nodeName)) || "The agents"} tried ${change} beside the value in force.`;
  const { quantity, pooled } = readEvidence(nodes, trial);
  if (pooled === null || isByInterest(byInterest)) return tried;
  const [before, after] = [pooled.before, pooled.after].map((value) => formatNumber(value, quantity.unit));
  return `${tried} The ${quantity.name} was ${after} with it, against ${before} without.`;
}

export function proposalDecidedBy({ domain, world }: Run, target: string | null): string | undefined {
  const decisions = eventsOfNames(domain, "variables.proposal_decided", "tuning.vote_overruled");
  for (const event of decisions.filter(({ node, seq }) => eventIdText(node, seq) === target)) {
    if (event.name === "variables.proposal_decided") return String(event.data.proposal);
    if (event.name === "tuning.vote_overruled")
      return (
        readTuning(world.nodes).trials.find(({ number }) => number === event.data.trial)?.proposal ??
        undefined
      );
  }
  return undefined;
}

export function proposalOpenedBy({ domain }: Run, note: InputNote): string | undefined {
  if (note.record.action.kind !== "propose") return undefined;
  const events = eventsOfNames(domain, "variables.proposal_opened", "variables.proposal_refused");
  const answer = answersTo(note, events).find(({ atUs }) => atUs >= note.record.atUs);
  return answer?.name === "variables.proposal_opened" ? String(answer.data.proposal) : undefined;
}
