/** The sentences for the responses to an incident. */

import { listed, nodeName, pluralize } from "#beam/base/index.ts";
import { failedRestartText } from "../crash/failed-restart.ts";
import { formatCount, formatRoundedDuration } from "../figures/numbers.ts";
import { describeRange, variableTitle, withCapitalArticle } from "../narration/variable-wording.ts";
import type { CrashLoop } from "./crash-loop.ts";
import { type Decision, findResponse, type Incident, type Response, type ResponseOf } from "./incident.ts";
import { describeSteps } from "./team-text.ts";
import { nodesText, settingsText, shortValue } from "./words.ts";

/** More processes than this are not named. */
const NAMED_MAX = 2;

const BALLOTS = {
  missing: "A vote ended without its ballot.",
  replaced: "Its false ballot was replaced by the vote that the measurements support.",
  outvoted: "Its false ballot was outvoted.",
  counted: "Its ballot was counted in a vote.",
} as const;

/** The first sentence says what happened. The others add to it, and are the first to go when a card is full. */
export function responseSentences(response: Response, incident: Incident): readonly string[] {
  const { atUs } = response;
  switch (response.kind) {
    case "election":
      return atUs === null
        ? ["The nodes are electing a new leader."]
        : [`${response.leader} was elected leader after ${formatRoundedDuration(atUs - incident.atUs)}.`];
    case "failover":
      return [
        `${pluralize(response.agents, "agent")} ${atUs === null ? "can restart elsewhere after a timeout" : `restarted on ${nodesText(response.nodes)}`}.`,
      ];
    case "rejoin":
      return atUs === null
        ? ["The agents are returning to their own nodes."]
        : [`${pluralize(response.agents, "agent")} returned to ${nodesText(response.nodes)}.`];
    case "no_majority":
      return ["No majority is left to elect a leader.", "Nothing can be decided, and no agent can move."];
    case "no_failover":
      return ["Distributed supervision is off, so no agent moves."];
    case "no_restart":
      return ["Nothing has restarted it."];
    case "tuning_off":
      return ["Tuning is off, so the agents change nothing."];
    case "wait":
      return waitSentences(incident);
    case "votes_dropped":
      return ["The run no longer keeps the votes of that time."];
    case "restart":
      return restartSentences(response, incident);
    case "crash_loop":
      return [describeCrashLoop(response)];
    case "dependants":
      if (atUs !== null && response.processes.length > 0 && response.processes.length <= NAMED_MAX)
        return [`${listed(response.processes)} restarted with it.`];
      return [`What had stopped with it ${atUs === null ? "is not all back yet" : "came back too"}.`];
    case "false_vote":
      return [atUs === null ? "It can do harm only in the next vote." : BALLOTS[response.ballot]];
    case "node_stop":
      return response.failure
        ? [`${failedRestartText(response.failure)} Then ${nodeName(response.node)} stopped.`]
        : [`No supervisor restarted it, and ${nodeName(response.node)} stopped.`];
    case "trials":
      return [trialsSentence(response, incident)];
    case "control":
      return controlSentences(response, incident);
    case "decision":
      return decisionSentences(response, incident);
    case "probation":
      if (response.isQueued) return ["It waits until the last change has been checked for harm."];
      return [
        atUs === null
          ? "The cluster is checking whether it does harm."
          : "The cluster checked it for harm, and kept it.",
      ];
    case "rollback":
      return [
        `The ${response.warning ? "guard" : "cluster"} rolled back to ${settingsText(response.changes, "from")}.`,
        ...(response.isHarmful ? ["It had measured the harm."] : []),
      ];
    case "refusal":
      return [`It was refused: ${response.reason.replace(/\.$/, "")}.`];
    case "health_check":
    case "report":
    case "damage":
      return response.text.split(/(?<=\.) /);
  }
}

function restartSentences(restart: ResponseOf<"restart">, { cause, responses }: Incident): readonly string[] {
  const { atUs, isAgent, wasHung, isRegistered, process } = restart;
  const agentsSupervisor = restart.isNodeLocal ? "Its own node" : "The distributed supervisor";
  const supervisor = isAgent ? agentsSupervisor : "Its supervisor";
  if (atUs === null)
    return wasHung
      ? [
          "The hung process is alive, so its supervisor notices nothing.",
          restart.isNoticed ? "A health check has noticed it." : "Only a health check can notice it.",
        ]
      : [isAgent ? `${supervisor} is restarting it.` : "It has not been restarted yet."];
  // After another response, "it" would mean that one's subject.
  const target = responses[0] === restart ? "it" : process;
  if (wasHung)
    return [
      `${target === "it" ? "It" : target} was killed for not answering.`,
      `${supervisor} restarted it.`,
    ];
  const isTarget = cause.kind === "action" && cause.effect === "kill";
  if (!isTarget) return [`A supervisor restarted ${process}.`];
  return [
    `${supervisor} restarted ${target}.`,
    ...(isRegistered ? ["Its name leads to the new process."] : []),
  ];
}

function waitSentences(incident: Incident): readonly string[] {
  return findResponse(incident, "rollback")
    ? ["No trial starts until that has had time to work."]
    : ["The agents wait before they try anything.", "A sudden outage may pass by itself."];
}

function controlSentences(control: ResponseOf<"control">, incident: Incident): readonly string[] {
  if (control.hasFailed) return ["The controller could not fix it."];
  const deed = `The controller ${changeText(control)}.`;
  if (findResponse(incident, "trials") || findResponse(incident, "decision")) return [deed];
  // Only an action has an exact time.
  const cost =
    incident.cause.kind === "action"
      ? `It took ${formatRoundedDuration(control.lastUs - incident.atUs)} and no trial`
      : "It needed no trial";
  return [deed, `${cost}: the agents had pre-approved this range.`];
}

function trialsSentence(trials: ResponseOf<"trials">, { phase }: Incident): string {
  const { words, running } = trials;
  const isRacing = phase === "racing" && running > 0;
  const count = isRacing ? running : trials.count;
  const only = words.length === 1 ? words[0] : undefined;
  const [noun, subject] = only?.isLabel ? ["value", ` for ${only.title}`] : [only?.title || "setting", ""];
  const values = (count === 1 ? `another ${noun}` : pluralize(count, noun)) + subject;
  return isRacing
    ? `The agents are trying ${values}${count > 1 ? " at once" : ""}.`
    : `The agents tried ${values}.`;
}

function decisionSentences(decision: Decision, incident: Incident): readonly string[] {
  const { changes, outcome, team } = decision;
  const { cause, phase } = incident;
  const trials = findResponse(incident, "trials");
  const isOwn = !team && cause.kind === "action" && cause.action.kind === "propose";
  if (isOwn && decision.isAmended && (outcome === "accepted" || outcome === "rejected"))
    return [
      `The agents amended it to ${settingsText(changes)}, and ${outcome} that.`,
      ...reasonSentences(decision),
    ];
  const values = isOwn ? "it" : settingsText(changes);
  const agents = trials ? "They" : "The agents";
  if (team?.steps) return describeSteps(team, reasonSentences(decision));
  if (team && team.rejected > 1)
    return [
      `The agents rejected ${team.rejected} proposals, the last for ${values}.`,
      ...reasonSentences(decision),
    ];
  if (outcome === "open" || (team && outcome === "accepted"))
    return [`${agents} are ${phase === "searching" && !team ? "trying" : "voting on"} ${values}.`];
  if (outcome === "undecided") return [`The vote on ${values} ended without a decision.`];
  if (outcome === "rejected") return [`${agents} rejected ${values}.`, ...reasonSentences(decision)];
  const [only] = changes.length === 1 ? changes : [];
  if (trials && only?.words.isLabel)
    return [`They voted to set ${variableTitle(only.words)} to ${shortValue(only.to)}.`];
  if (trials) return [`They ${decision.decidedBy === "limit" ? "chose" : "voted for"} ${values}.`];
  const deed = isOwn ? "accepted it" : describeDeed(decision);
  return [`${agents} ${deed}.`, ...reasonSentences(decision)];
}

function describeDeed(decision: Decision): string {
  const { range, isInForce, changes } = decision;
  if (range) return `voted to ${describeRange(range.words, range)}`;
  return isInForce ? `voted to keep ${settingsText(changes)}` : changeText(decision);
}

export function changeText({ changes }: Pick<Decision, "changes">): string {
  const [first] = changes;
  const step = Number(first?.to) - Number(first?.from);
  if (first === undefined || changes.length > 1 || !step) return `switched to ${settingsText(changes)}`;
  const { words, to } = first;
  const subject = `${words.title ? "the " : ""}${variableTitle(words)}`;
  return `${step > 0 ? "raised" : "lowered"} ${subject} to ${to}${words.unit ? ` ${words.unit}` : ""}`;
}

/** The rule that decided, or else the tally. */
function reasonSentences({ decidedBy, tally, limit }: Decision): readonly string[] {
  const bound = limit ? `the ${limit.name} limit` : "a limit";
  switch (decidedBy) {
    case "slo":
      return ["A missed objective comes before the agents' interests."];
    case "harm":
      return ["It did harm in its trial."];
    case "veto":
      return [`A veto protected ${limit ? `the ${limit.name}` : "a limit"}.`];
    case "limit":
      return [`${withCapitalArticle(bound)} required it.`];
    case "protocol":
      return tally ? [`The vote was ${tally.for} for, ${tally.against} against.`] : [];
  }
}

export function describeCrashLoop({ process, atUs, count, durationUs }: CrashLoop): string {
  return `${process} ${atUs === null ? "has crashed" : "crashed"} ${formatCount(count)} times in ${formatRoundedDuration(durationUs)}.`;
}
