/** Describes an action in words: the sentence on its incident's first card, and the phrases by which other incidents refer to it. */

import { nodeName } from "../../engine/base/index.ts";
import { describeInput } from "../narration/action-descriptions.ts";
import { isScripted } from "../narration/outcome.ts";
import { observedSpec } from "../run/action-role.ts";
import type { InputNote } from "../run/input-note.ts";
import type { Run } from "../run/run.ts";
import { variableNames } from "../tuning/variable-wording.ts";
import { CUTS, type Fault, HANGS, KILLS } from "./faults.ts";
import type { ActionCause, StandingFault } from "./incident.ts";
import type { NodeStates } from "./node-history.ts";
import { nodesText } from "./words.ts";

const MISBEHAVIOURS: Readonly<Record<string, string>> = {
  silent: "stopped voting",
  equivocating: "began to vote both ways",
  delayed: "began to vote late",
  forging: "began to forge its measurements",
  colluding: "began to vote for every proposal",
  correct: "became honest again",
};

/** Describes the action as the cause of an incident. `sent` is the clients' request rate before the action. */
export function describeCause(run: Run, fault: Fault, sent: number): ActionCause {
  const { note, role, nodes, lostNodes, endedUs } = fault;
  const { action } = note.record;
  const spec = observedSpec(run.world, action);
  // Until a setting takes effect, the user has only asked for it.
  const opening =
    fault.delayedUntilUs === Infinity ? undefined : spec?.opening?.(action, run.world.parameters, sent).text;
  // The clients of a user's service run on the nodes, and only those that the setting reaches change their rate.
  const reached = [...nodes.keys()].filter((node) => nodes[node] === "up");
  const where =
    action.kind === "set_config" && reached.length > 0 && reached.length < nodes.length
      ? ` on ${nodesText(reached)}`
      : "";
  return {
    kind: "action",
    input: note.number,
    action,
    role,
    retunes: spec?.retunes ?? null,
    text: opening ? opening + where : (faultText(run, fault) ?? declaredText(run, note)),
    noun: nounOf(run, fault),
    endedUs: role === "fault" && endedUs !== Infinity ? endedUs : null,
    agentsLost: [...note.placed.values()].filter((node) => lostNodes.includes(node ?? -1)).length,
  };
}

function processOf({ isLeaderProcess, processLabel, record }: InputNote): string {
  return isLeaderProcess ? "the leader's Raft process" : (processLabel ?? record.action.target);
}

function faultText(run: Run, fault: Fault): string | undefined {
  const { note } = fault;
  const { action } = note.record;
  const { target } = action;
  const index = run.world.nodes.findIndex(({ name }) => name === target);
  const owner =
    index === note.leaderNode ? "leader's" : index === run.world.scenario.outsideNode && "clients'";
  const machine = owner ? `The ${owner} machine, ${target},` : `Machine ${target}`;
  const process = note.isLeaderProcess ? "The leader's Raft process" : processOf(note);
  const isCure = fault.role === "cure";
  switch (action.kind) {
    case "crash_node":
      return `${machine} crashed`;
    case "pause_node":
      return `${machine} froze`;
    case "kill_process":
      return `${process} was killed`;
    case "hang_process":
      return `${process} stopped answering`;
    case "set_agent_behaviour":
      return `${target} ${MISBEHAVIOURS[action.behaviour]}`;
    case "clock":
      return `The clock of ${target} was ${isCure ? "reset" : "skewed"}`;
    case "slow_node":
      return `${machine} ${isCure ? "returned to full speed" : "was slowed down"}`;
    case "storage":
      return `The disk of ${target} ${isCure ? "was repaired" : `became ${action.state.replace("_", "-")}`}`;
    case "link_quality":
      return `The link ${target} was degraded`;
    case "flap_link":
      return `The link ${target} began to go down and up`;
    case "clog_link":
      return `The link ${target} began to hold back its messages`;
    default:
      return CUTS.test(action.kind) ? cutText(run, fault) : undefined;
  }
}

function cutText({ world }: Run, { note, lostNodes, endedUs }: Fault): string | undefined {
  const absent = nodesText(lostNodes);
  if (lostNodes.length > 0 && note.record.action.kind === "cut_link")
    return `A cut link separated ${absent} from the leader`;
  if (lostNodes.length === 1 && lostNodes[0] === note.leaderNode)
    return `A network partition cut off the leader, ${absent}`;
  if (lostNodes.length > 0) return `A network partition cut off ${absent}`;
  const { outsideNode } = world.scenario;
  if (outsideNode === undefined || endedUs !== Infinity) return undefined;
  const members = [...Array(outsideNode).keys()];
  const lost = members.filter((node) => world.network.isCut(node, outsideNode));
  if (lost.length === 0) return undefined;
  return `The clients cannot reach ${lost.length === members.length ? "the cluster" : nodesText(lost)}`;
}

function declaredText({ world }: Run, note: InputNote): string {
  const { action } = note.record;
  const spec = world.actions.find(action.kind);
  if (spec !== undefined && spec.narration === undefined)
    return `${isScripted(world, note) ? "The script" : "You"} chose “${spec.title}”${spec.target === "world" ? "" : ` for ${note.processLabel ?? action.target}`}`;
  return describeInput(action, world.actions, {
    who: isScripted(world, note) ? "script" : "you",
    processName: () => note.processLabel ?? action.target,
    names: variableNames(world.scenario),
  });
}

/** The action as a noun phrase that completes "during …", such as "the outage of n2". */
export function nounOf({ world }: Run, { note, role, lostNodes }: Fault): string {
  const { action } = note.record;
  const { kind, target } = action;
  const spec = observedSpec(world, action);
  if (spec?.retunes === "live") return role === "fault" ? "the surge" : "the change in traffic";
  if (kind === "pause_node") return `the pause of ${target}`;
  if (CUTS.test(kind)) return "the partition";
  if (kind === "crash_node" || lostNodes.length > 0)
    return `the outage of ${lostNodes[0] === undefined ? target : nodeName(lostNodes[0])}`;
  if (KILLS.test(kind)) return `the loss of ${processOf(note)}`;
  if (HANGS.test(kind)) return `the hang of ${processOf(note)}`;
  if (kind === "restart_node" || kind === "resume_node") return `the return of ${target}`;
  if (kind === "force") return "the forced value";
  if (action.kind === "set_config")
    return `the change of ${variableNames(world.scenario).setting(String(action.path))}`;
  if (kind === "propose") return "the trial of the proposal";
  return `the ${role === "fault" ? "fault" : "action"} “${spec?.title ?? kind}”`;
}

/**
 * The clauses that say a fault was, or still is, in effect. Undefined if the state of its nodes already says so, either in `nodes`
 * or now. `nodes` are the states at `atUs`.
 */
export function standingWords(
  { world }: Run,
  { note, lostNodes, after, delayedUntilUs = 0 }: Fault,
  nodes: NodeStates,
  atUs: number,
): StandingFault | undefined {
  const { action } = note.record;
  const spec = observedSpec(world, action);
  const lasting = spec?.opening?.(action, world.parameters, 0).lasting;
  if (lasting !== undefined)
    return delayedUntilUs > atUs
      ? { was: "the surge was delayed", is: "the surge has not begun" }
      : { was: lasting, is: null };
  const state = (subject: string, text: string): StandingFault => ({
    was: `${subject} was ${text}`,
    is: `${subject} is still ${text}`,
  });
  if (CUTS.test(action.kind))
    return lostNodes.some((node) => nodes[node] !== "up" || after.at(-1)?.nodes[node] !== "up")
      ? undefined
      : state("the network", "cut");
  if (lostNodes.length > 0) return undefined;
  if (action.kind === "crash_node" || action.kind === "pause_node")
    return state(action.target, action.kind === "crash_node" ? "down" : "paused");
  if (KILLS.test(action.kind)) return state(processOf(note), "down");
  if (HANGS.test(action.kind)) return state(processOf(note), "not answering");
  if (action.kind === "set_agent_behaviour") return state(action.target, "Byzantine");
  return state(`the fault “${spec?.title ?? action.kind}”`, "on");
}
