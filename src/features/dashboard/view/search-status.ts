/** One or two sentences on what is happening to the variable in the picture, or why nothing can. */

import { outcomesOf } from "../../../analysis/run/input-outcomes.ts";
import { withAuthor } from "../../../analysis/run/proposers.ts";
import type { Run } from "../../../analysis/run/run.ts";
import type { InPlay } from "../../../analysis/tuning/in-play.ts";
import { nodeName } from "../../../engine/base/index.ts";
import {
  type PlatformParameters,
  type ProposalReading,
  readProposals,
  readTeam,
  readTuning,
} from "../../../platform/cluster/index.ts";
import { readQuorumStatus } from "../../../platform/foundation/consensus/index.ts";
import { awaitsProbation, variableOf } from "../../../platform/mabeam/variables/index.ts";
import type { Trial } from "../../../platform/tuning/model/index.ts";
import { capitalised, rounded, STATE_WORDS } from "./messages.ts";

export interface SearchStatus {
  readonly text: string;
  readonly isTrouble: boolean;
  /** It says why a request is refused or has to wait. */
  readonly isObstacle?: true;
}

const REFUSAL_SHOWN_US = 10_000_000;

export function readSearchStatus(
  run: Run,
  focus: Pick<InPlay, "variable" | "trial" | "proposal">,
): SearchStatus {
  const { nodes } = run.world;
  const obstacle = obstacleOf(run, focus.variable);
  if (obstacle !== undefined) return { text: obstacle, isTrouble: true, isObstacle: true };
  const [proposal] = focus.proposal ? readProposals(nodes, 1, focus.proposal.id) : [];
  if (proposal !== undefined)
    return {
      text: decisionText(run, withAuthor(run, proposal), focus.trial),
      isTrouble: proposal.probation === "failed",
    };
  const resting =
    (run.world.parameters as PlatformParameters).tuning === "off"
      ? "Tuning is off: the agents only judge the values that you propose."
      : "The agents propose a value when a trial shows that it is better.";
  return { text: focus.trial === undefined ? resting : searchText(focus.trial), isTrouble: false };
}

function obstacleOf(run: Run, name: string): string | undefined {
  const { nodes, nowUs } = run.world;
  const team = readTeam(nodes);
  const request = outcomesOf(run).findLast(({ action }) => action.target === name);
  if (request !== undefined && "reason" in request && nowUs - request.atUs < REFUSAL_SHOWN_US)
    return `Refused: ${request.reason}.`;
  const isPending = request?.status === "pending";
  const waiting = isPending ? "your request waits" : "trials and votes wait";
  const quorum = readQuorumStatus(run.world)?.state ?? "lost";
  if (quorum === "lost") return `No quorum: ${waiting} until a majority of the nodes is connected again.`;
  if (quorum === "electing") return `No leader: ${waiting} for the election.`;
  if (
    isPending &&
    request.action.kind === "force" &&
    awaitsProbation(team, { changes: [{ variable: name }] })
  )
    return "Your value waits until the last change has ended its probation.";
  return variableOf(team, name)?.isFrozen
    ? `Frozen: nobody can propose or force a value of ${name}.`
    : undefined;
}

function valuesText({ changes }: Pick<Trial, "changes">, field: "value" | "baseValue" = "value"): string {
  return changes
    .map(({ [field]: value }) => (typeof value === "number" ? rounded(value) : String(value).slice(0, 24)))
    .join(" with ");
}

function whereText({ source, leased }: Trial): string {
  if (source !== "live") return source === "training" ? "on copies of the models" : "by all agents";
  return leased.length === 0 ? "on a few nodes" : `on ${leased.map(nodeName).join(" and ")}`;
}

function searchText(trial: Trial): string {
  const { by, verdict } = trial;
  if (verdict === null)
    return `${by} asked for a trial of ${valuesText(trial)}. It is being measured ${whereText(trial)}.`;
  const outcome =
    verdict === "better"
      ? "It won, and the best winner goes to a vote."
      : "It did not win, so there is no vote.";
  return `${valuesText(trial)} was measured ${whereText(trial)}. ${outcome}`;
}

function decisionText(run: Run, proposal: ProposalReading, trial: Trial | undefined): string {
  const { state, by, withoutVote, against, needed, protocol } = proposal;
  const [who, values] = [by === "user" ? "You" : by.replace(/^the/, capitalised), valuesText(proposal)];
  const tally = `${proposal.for} for, ${against} against`;
  if (state === "open") {
    if (trial?.verdict !== null)
      return `${who} proposed ${values}. Vote: ${tally}${protocol === "majority" ? `, ${needed} needed` : ""}.`;
    const isQueued =
      trial.startedUs === null &&
      readTuning(run.world.nodes).trials.some(
        (one) => one.verdict === null && one.startedUs !== null && one.leased.length > 0,
      );
    return isQueued
      ? `${who} proposed ${values}. Another trial is running, so its own has to wait.`
      : `${who} proposed ${values}. It is being measured ${whereText(trial)}; then the agents vote.`;
  }
  const outcome = state === "rolled_back" ? "Accepted" : STATE_WORDS[state];
  const decided =
    withoutVote === null
      ? `${who} proposed ${values}. ${outcome}: ${tally}.`
      : `${who} set ${values} without a vote.`;
  return `${decided} ${aftermathText(proposal, trial)}`.trim();
}

function aftermathText(proposal: ProposalReading, trial: Trial | undefined): string {
  const { state, probation, isOnProbation } = proposal;
  if (state === "accepted") return "It waits for the last change's probation.";
  if (state === "rolled_back")
    return `${probation === "failed" ? "It did harm, and" : "It"} was rolled back to ${valuesText(proposal, "baseValue")}.`;
  if (!isOnProbation)
    return probation === "passed" && trial?.verdict === "harmless" ? "It passed its probation." : "";
  return trial?.purpose === "holdback"
    ? `It looks harmful, so the old value runs ${whereText(trial)} to check.`
    : "It is on probation: harm rolls it back.";
}
