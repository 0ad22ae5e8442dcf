/**
 * The demo's captions. Each figure and each outcome in them is read from the run on the screen, which the visitor may have
 * changed. A term is explained by the first caption that needs it.
 */

import { failedShareOf } from "../../../../analysis/cluster/picture-data.ts";
import { FIGURES } from "../../../../analysis/figures/named-figures.ts";
import { withCapitalArticle } from "../../../../analysis/tuning/variable-wording.ts";
import {
  ballotsText,
  isAccepted,
  isByInterest,
  reasonText,
} from "../../../../analysis/tuning/vote-wording.ts";
import { listed, nodeName, percentText, SECOND_US } from "../../../../engine/base/index.ts";
import { formatCount } from "../../../../web/widgets/format.ts";
import { secondsText } from "../../../../web/widgets/words.ts";
import type { VoteData } from "../../story/tuning-data.ts";
import { type Comparison, changeText, comparisonOf, isKept } from "../story/decision-words.ts";
import { timeText } from "../telemetry/readings.ts";
import { type Facts, newestInput } from "./facts.ts";

const UNSURE_BELOW = 0.5;
/** After a rollback the queues have to empty, and the figures cover the last second. Later failures have another cause. */
const RECOVERY_US = 3_000_000;

function machinesText(nodes: readonly number[]): string {
  return listed(nodes.map(nodeName));
}

function serviceText({ clients }: Facts): string {
  if (clients.p95Ms === null) return "No request is being answered.";
  const latency = `The p95 latency is ${FIGURES.latency.format(clients.p95Ms)}`;
  return clients.failed === 0
    ? `${latency}, and no request fails.`
    : `${latency}, and ${FIGURES.failed.format(failedShareOf(clients))} of the requests fail.`;
}

function countText(vote: VoteData): string {
  return `${vote.for + vote.against} of ${vote.votes.length} votes`;
}

export const REWOUND_CAPTION =
  "You have rewound the run, or undone an action that this step needs. Look around, and then press “Return” to go on with the step. That takes back what you do here.";

export function drawCaption({ figures, machines }: Facts): string {
  const team = figures.agents === 0 ? "Programs" : `${figures.agents} programs`;
  const score = figures.accuracy === null ? "" : ` So far they get ${percentText(figures.accuracy)} right.`;
  return `${team} called agents are learning to read handwriting, on ${machines} simulated machines.${score} Draw one digit.`;
}

export function answerCaption({ prediction: { watched } }: Facts): string {
  if (watched === null) return "No digit has been sent.";
  if (watched.isSilent) return "The machines have stopped answering.";
  const { answer, first } = watched;
  if (answer?.servedBy == null) return "The digit is on its way to the machines. None has answered yet.";
  const confidence = Math.max(...answer.probabilities);
  const sure = percentText(confidence);
  if (confidence < UNSURE_BELOW)
    return `Machine ${answer.servedBy.node} reads it as ${answer.result}, but is only ${sure} sure. If that stays wrong, press “Wrong?” and the right digit, and the agents train on your drawing.`;
  const earlier =
    first?.servedBy != null && first.result !== answer.result ? ` The first answer was ${first.result}.` : "";
  return `Machine ${answer.servedBy.node} reads it as ${answer.result}, and is ${sure} sure.${earlier} As the agents learn, they release better versions of their model and ask again: this is version ${answer.servedBy.version}.`;
}

export function proposeCaption(): string {
  return "Each machine answers a few requests at a time: its batch size. Would a larger one be better? In “The search”, drag the blue handle to 16, and press “Propose”.";
}

export function weighCaption({ episode }: Facts): string {
  const trial = episode?.trial;
  const interests = "Some agents want fast answers. Others want headroom: spare capacity for a surge.";
  if (trial == null || trial.leased.length === 0)
    return `The agents measure a proposal before they vote. ${interests}`;
  return `Before they vote, the agents try ${changeText(trial)} on ${machinesText(trial.leased)} only. ${interests}`;
}

export function contestCaption({ episode }: Facts): string {
  const vote = episode?.vote;
  if (vote?.decided == null) return "The agents have not decided on a proposal.";
  const result = `${withCapitalArticle(changeText(vote))} was ${isAccepted(vote) ? "accepted" : "not accepted"}.`;
  if (!isByInterest(vote.byInterest))
    return `${result} ${vote.for} voted for it, and ${vote.against} against.`;
  const sides = vote.byInterest.sides.map((side) => `${side.title}: ${ballotsText([side])}.`);
  return `${reasonText(vote.byInterest)} ${sides.join(" ")} ${result}`;
}

export function surgeCaption({ clients: { load, p95Ms } }: Facts): string {
  const speed =
    p95Ms === null
      ? ""
      : ` 95% of the answers take at most ${FIGURES.latency.format(p95Ms)}; that figure is called the p95 latency.`;
  return `Clients send ${formatCount(load.perSecond)} requests a second.${speed} Give the agents a problem: press “10× traffic”.`;
}

/** The clients' figures cover the last whole second, and the agents may have found a cure before those show the overload. */
function queuesText({ clients }: Facts): string {
  const queues = clients.queues.filter((queue) => queue !== null);
  const waiting = queues.reduce((sum, queue) => sum + queue.waiting, 0);
  const isFailing = queues.some(({ failedShare }) => failedShare > 0);
  return `${waiting} are waiting${isFailing ? ", and requests have begun to fail" : ""}.`;
}

export function overloadCaption(facts: Facts): string {
  const { load, queues } = facts.clients;
  const size = queues.find(
    (queue, node) => queue !== null && !facts.trials.some(({ leased }) => leased.includes(node)),
  )?.concurrency;
  const batches = size === undefined ? "" : ` Each machine takes them from its queue ${size} at a time.`;
  return `Now ${formatCount(load.perSecond)} requests come each second.${batches} ${queuesText(facts)}`;
}

function comparisonText(compared: Comparison | undefined): string {
  if (compared === undefined) return "They compare it with the other machines.";
  const { metric, current, candidate } = compared;
  return `There the ${metric} is ${candidate}; with the old value it is ${current}.`;
}

export function trialCaption({ trials, episode }: Facts): string {
  const shown = episode?.trial ?? trials[0];
  if (shown == null) return "Nobody tells the agents what to do. So far they have tried no other setting.";
  if (trials.length > 1) {
    const values = listed(trials.map((trial) => `${trial.candidate} on ${machinesText(trial.leased)}`));
    return `Nobody tells the agents what to do. They are trying several values at once: ${values}. One machine keeps the old value, for comparison.`;
  }
  const verb = shown.verdict === null ? "are trying" : "have tried";
  const where = shown.leased.length === 0 ? "" : ` on ${machinesText(shown.leased)} only`;
  const result = comparisonText(comparisonOf(shown));
  return `Nobody tells the agents what to do. In a trial, they ${verb} ${changeText(shown)}${where}. ${result}`;
}

export function voteCaption({ episode, leader }: Facts): string {
  const vote = episode?.vote;
  const ask = "Press “Crash the leader”.";
  if (vote?.state !== "open")
    return `No vote is open. One machine, the leader, keeps the record of all decisions. ${ask}`;
  const sent = vote.votes.filter(({ stage }) => stage === "sent").length;
  const counter = leader === undefined ? "One machine" : `Machine ${leader}`;
  return `The agents are voting on ${changeText(vote)} for all machines. ${counter}, the leader, has counted ${countText(vote)}${sent > 1 ? `, and ${sent} are on their way` : ""}. Time is stopped: the demo has jumped into the middle of the vote. ${ask}`;
}

export function electionCaption({ inputs, episode, leader }: Facts): string {
  const crashed = newestInput(inputs, "crash_node")?.action.target;
  if (crashed === undefined) return "No machine has crashed.";
  const vote = episode?.vote;
  if (leader === undefined) {
    const waiting =
      vote?.state === "open" ? `, and nobody counts the votes. The open vote is` : ". Its record is";
    return `${crashed} has crashed${waiting} also stored on the other machines, which now have to elect a new leader.`;
  }
  const count = vote == null ? "" : ` It goes on with the same vote, and has counted ${countText(vote)}.`;
  return `${crashed} has crashed, and ${leader} is the leader now.${count}`;
}

export function decisionCaption({ inputs, episode }: Facts): string {
  const vote = episode?.vote;
  if (vote == null) return "The agents have not voted on a change.";
  if (vote.decided === null) return `The vote is still open, with ${countText(vote)} counted.`;
  if (!isAccepted(vote)) return `The vote has ended, and ${changeText(vote)} was not accepted.`;
  const afterUs = vote.decided.atUs - (newestInput(inputs, "crash_node")?.atUs ?? Number.POSITIVE_INFINITY);
  const won = `${changeText(vote)} won with ${vote.for} of ${vote.votes.length} votes`;
  const result =
    afterUs > 0
      ? `The decision survived: ${won}, ${secondsText(afterUs)} after the crash.`
      : `Earlier, ${won}.`;
  return `${result} Every change begins on probation: it is watched, and undone if it does harm.`;
}

function probationText({ watches }: VoteData): string {
  return watches.at(-1)?.verdict === "harmless"
    ? "The probation found no harm"
    : "The probation ended early, without a verdict of harm";
}

export function keptCaption(facts: Facts): string {
  const { running, agents } = facts.figures;
  const vote = facts.episode?.vote;
  const verdict =
    vote == null || !isAccepted(vote)
      ? "No change is on probation."
      : vote.rolledBack !== null
        ? "The change did harm, and was undone."
        : isKept(vote)
          ? `${probationText(vote)}, so the change stays.`
          : "The change is still on probation.";
  return `${verdict} ${serviceText(facts)} ${running} of ${agents} agents are running.`;
}

export function forceCaption(): string {
  return "Now make a mistake on purpose. In “The search”, drag the blue handle to a batch size of 1, and press “Force”. That skips the trial and the vote.";
}

export function harmCaption(facts: Facts): string {
  const vote = facts.episode?.vote;
  if (vote == null) return `The change is on its way to the machines. ${serviceText(facts)}`;
  if (vote.rolledBack !== null) return `The change did harm, and has been undone. ${serviceText(facts)}`;
  if (vote.state === "accepted") return "The change waits until an earlier one has finished its probation.";
  if (!isAccepted(vote)) return "The change did not take effect.";
  const holdback = vote.watches.find(({ purpose, started }) => purpose === "holdback" && started !== null);
  const check =
    holdback === undefined
      ? "A forced change gets a probation too."
      : `Is the change to blame? To find out, the old value is tried on ${machinesText(holdback.leased)}.`;
  return `You have forced ${changeText(vote)}. ${serviceText(facts)} ${check}`;
}

export function undoneCaption(facts: Facts): string {
  const vote = facts.episode?.vote;
  if (vote?.rolledBack != null) {
    const after = secondsText(vote.rolledBack.atUs - vote.openedUs);
    const { failed, succeeded } = facts.clients;
    const isRecovering = failed > 0 && facts.nowUs - vote.rolledBack.atUs < RECOVERY_US;
    const state = isRecovering
      ? " Recovery takes a moment."
      : failed === 0 && succeeded > 0
        ? " That helped."
        : "";
    return `The change did harm, so after ${after} the system undid it by itself, and went back to ${changeText(vote, "current")}.${state} ${serviceText(facts)}`;
  }
  if (vote == null || !isKept(vote)) return `No change has been undone. ${serviceText(facts)}`;
  return `${probationText(vote)}, so ${changeText(vote)} stays. ${serviceText(facts)}`;
}

export function rewindCaption(): string {
  return "Telemetry has the whole run on one time axis, with your actions and the agents' decisions. Click a moment at which requests failed, and the cluster rewinds to it. On a touch screen, press “Rewind”.";
}

/** `difference` is the chart's own sentence, once the second run has caught up. */
export function untunedCaption(_: Facts, difference: string | null): string {
  return difference === null
    ? "What if the agents never changed a setting? The same run is being computed again, with the same requests and the same crash, but without tuning…"
    : `The chart now also has the same run without tuning. ${difference}`;
}

export function endCaption(facts: Facts): string {
  return `This is the cluster exactly as it was at ${timeText(facts.nowUs / SECOND_US)}. ${serviceText(facts)} The machines were simulated; the learning, the trials and the votes were real.`;
}
