/** One or two sentences on what is happening to the variable in the picture, or why nothing can. */

import { variableNames } from "#analysis/narration/variable-wording.ts";
import { decidingRule, groundsText, isByInterest, reasonText } from "#analysis/narration/vote-wording.ts";
import { outcomesOf } from "#analysis/run/input-outcomes.ts";
import { withAuthor } from "#analysis/run/proposers.ts";
import type { Run } from "#analysis/run/run.ts";
import type { InPlay } from "#analysis/trials/in-play.ts";
import { isSpoiled, readObservedTrials } from "#analysis/trials/observed-trials.ts";
import { listed, nodeName, pluralize } from "#beam/base/index.ts";
import { readQuorumStatus } from "#foundation/consensus/index.ts";
import {
  type PlatformParameters,
  type ProposalReading,
  readEvidence,
  readFinding,
  readLiveStudy,
  readProposals,
  readTeam,
  readTuning,
  WARNING_TEXTS,
} from "#mabeam/platform/index.ts";
import { holdsLease, isRunning, studyOf, type Trial } from "#mabeam/tuning/model/index.ts";
import { awaitsProbation, variableOf } from "#mabeam/variables/index.ts";
import { capitalised, rounded, STATE_WORDS } from "./messages.ts";

export interface SearchStatus {
  readonly text: string;
  readonly isTrouble: boolean;
  /** It says why a request is refused or has to wait. */
  readonly isObstacle?: true;
  /** Why the agents start no trial now, as a sentence. */
  readonly pause?: string;
}

const REFUSAL_SHOWN_US = 10_000_000;

export function readSearchStatus(
  run: Run,
  focus: Pick<InPlay, "variable" | "trial" | "proposal">,
): SearchStatus {
  const { nodes } = run.world;
  const obstacle = obstacleOf(run, focus.variable);
  if (obstacle !== undefined) return { text: obstacle, isTrouble: true, isObstacle: true };
  const pause = describePause(run, focus.variable);
  const [proposal] = focus.proposal ? readProposals(nodes, 1, focus.proposal.id) : [];
  if (proposal !== undefined)
    return {
      text: decisionText(run, withAuthor(run, proposal), focus.trial),
      isTrouble: proposal.probation === "failed" || proposal.undoneBy !== undefined,
      ...(pause && { pause }),
    };
  if (pause !== undefined) return { text: pause, isTrouble: false, pause };
  const resting =
    (run.world.parameters as PlatformParameters).tuning === "off"
      ? "Tuning is off: the agents only judge the values that you propose."
      : "The agents propose a value when a trial shows that it is better.";
  return { text: focus.trial === undefined ? resting : searchText(run, focus.trial), isTrouble: false };
}

/** The rules are `isSearchPaused` and `isGainOnHold` in mabeam/tuning/live. */
function describePause({ world: { nodes, parameters, nowUs } }: Run, name: string): string | undefined {
  const [study, tuning] = [readLiveStudy(nodes, name), readTuning(nodes)];
  if (study === undefined || (parameters as PlatformParameters).tuning === "off") return undefined;
  if (tuning.trials.some((one) => one.study === study.id && isRunning(one))) return undefined;
  const { control, memory } = studyOf(tuning, study.id);
  if (control?.value != null)
    return `No trials run while the controller holds its value of ${control.value}.`;
  if (memory === undefined) return undefined;
  const coordinator = nodes[tuning.coordinator ?? 0];
  const clockUs = (coordinator?.localUs(0) ?? nowUs) + (coordinator?.clock?.offsetUs ?? 0);
  const isUndone = clockUs < memory.holdUntilUs;
  if (clockUs < memory.waitUntilUs)
    return isUndone
      ? "No trials run while the service recovers from the change that the guard undid."
      : "No trials run yet, because a sudden outage often passes by itself.";
  // A repair does not wait for the remaining two reasons.
  if (memory.misses.slos.length > 0 || memory.breached.length > 0) return undefined;
  if (isUndone) return "The search for gains pauses, because the guard has undone a change.";
  return memory.balance < 0
    ? "The search for gains pauses, because it has cost more requests than tuning has saved."
    : undefined;
}

function obstacleOf(run: Run, name: string): string | undefined {
  const { nodes, nowUs } = run.world;
  const team = readTeam(nodes);
  const plainName = variableNames(run.world.scenario).subject(name);
  const request = outcomesOf(run).findLast(({ action }) => action.target === name);
  // The reason comes from the replicated log, which knows a variable only by its name.
  if (request !== undefined && "reason" in request && nowUs - request.atUs < REFUSAL_SHOWN_US)
    return `Refused: ${request.reason.replace(name, () => plainName)}.`;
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
    ? `Frozen: nobody can change ${plainName}, and neither can the controller.`
    : undefined;
}

function valuesText({ changes }: Pick<Trial, "changes">, field: "value" | "baseValue" = "value"): string {
  return changes
    .map(({ [field]: value }) => (typeof value === "number" ? rounded(value) : String(value).slice(0, 24)))
    .join(" with ");
}

function whereText({ source, leased, startedUs, isClusterWide }: Trial): string {
  if (isClusterWide) return "on all nodes";
  if (source !== "live") return source === "training" ? "on copies of the models" : "by all agents";
  return leased.length === 0 || startedUs === null
    ? "on a few nodes"
    : `on ${leased.map(nodeName).join(" and ")}`;
}

function measuringText(trial: Trial): string {
  if (trial.startedUs === null) return `It will be measured ${whereText(trial)}`;
  return trial.readings?.stop == null
    ? `It is being measured ${whereText(trial)}`
    : `It ran ${whereText(trial)}, and its after-effects are being measured`;
}

function searchText(run: Run, trial: Trial): string {
  const { nodes } = run.world;
  const { by, verdict } = trial;
  const trials = readObservedTrials(run);
  if (trials.some((one) => one.number === trial.number && isSpoiled(one)))
    return `The trial of ${valuesText(trial)} overlapped with a fault, so it has no result.`;
  const atOnce = trial.isWide ? trials.filter(holdsLease) : [];
  if (verdict === null && atOnce.length > 1)
    return `An objective is missed, so ${listed(atOnce.map((one) => valuesText(one)))} are tried at once.`;
  if (verdict === null) return `${by} asked for a trial of ${valuesText(trial)}. ${measuringText(trial)}.`;
  const finding = readFinding(nodes, trial);
  if (finding !== undefined) return `${valuesText(trial)} ${finding}.`;
  const metric = trial.interest === undefined ? "" : ` on ${readEvidence(nodes, trial).quantity.name}`;
  const outcome =
    verdict === "better"
      ? `It won${metric}, and the best winner goes to a vote.`
      : `It did not win${metric}, so there is no vote.`;
  return `${valuesText(trial)} was measured ${whereText(trial)}. ${outcome}`;
}

function decisionText(run: Run, proposal: ProposalReading, trial: Trial | undefined): string {
  const { state, by, withoutVote, needed, protocol, byInterest } = proposal;
  const [who, values] = [by === "user" ? "You" : by.replace(/^the/, capitalised), valuesText(proposal)];
  const tally = groundsText(proposal);
  if (proposal.isInForce)
    return `${who} proposed to keep the controller's ${values}. ${state === "open" ? "Vote" : STATE_WORDS[state]}: ${tally}.`;
  if (state === "open") {
    if (trial?.verdict !== null)
      return `${who} proposed ${values}. Vote: ${tally}${protocol === "majority" && !decidingRule(byInterest, state) ? `, with ${pluralize(needed, "vote")} needed` : ""}.`;
    const isQueued =
      trial.startedUs === null &&
      readObservedTrials(run).some(
        (one) => one.verdict === null && one.startedUs !== null && one.leased.length > 0,
      );
    return isQueued
      ? `${who} proposed ${values}. Another trial is running, so the trial of this value has to wait.`
      : `${who} proposed ${values}. ${measuringText(trial)}; then the agents vote.`;
  }
  const outcome = state === "rolled_back" ? "Accepted" : STATE_WORDS[state];
  const decided =
    withoutVote === null
      ? `${who} proposed ${values}. ${outcome}: ${tally}.`
      : `${who} set ${values} without a vote.`;
  if (proposal.undoneBy)
    return `${decided} The guard later undid it, because ${WARNING_TEXTS[proposal.undoneBy]}.`;
  // The interests' reasons matter more than a probation that goes well.
  const isQuiet =
    state === "rejected" || (/active|settled/.test(state) && trial?.purpose !== "holdback" && !trial?.isIdle);
  const more = isByInterest(byInterest) && isQuiet ? reasonText(byInterest) : aftermathText(proposal, trial);
  return `${decided} ${more}`.trim();
}

function aftermathText(proposal: ProposalReading, trial: Trial | undefined): string {
  const { state, probation, isOnProbation } = proposal;
  if (state === "accepted") return "It waits for the last change's probation.";
  if (state === "rolled_back")
    return `${probation === "failed" ? "It did harm, and" : "It"} was rolled back to ${valuesText(proposal, "baseValue")}.`;
  if (!isOnProbation)
    return probation === "passed" && trial?.verdict === "harmless" ? "It passed its probation." : "";
  if (trial?.isIdle) return "It stays on probation until there are requests to judge it by.";
  return trial?.purpose === "holdback"
    ? `It looks harmful, so the old value ${trial.verdict === null && trial.readings?.stop == null ? "runs" : "ran"} ${whereText(trial)} to check.`
    : "The value is on probation, and is rolled back if it does harm.";
}
