/** Describes an action in words: the sentence on its incident's first card, its title on a timeline, and that it is still in effect. */

import { nodeName } from "../../engine/base/index.ts";
import { describeInput } from "../narration/action-descriptions.ts";
import { isScripted } from "../narration/outcome.ts";
import { observedSpec } from "../run/action-role.ts";
import type { InputNote } from "../run/input-note.ts";
import type { Run } from "../run/run.ts";
import { variableNames } from "../tuning/variable-wording.ts";
import { CUTS, type Fault, HANGS, KILLS, nodeOfProcess } from "./faults.ts";
import { endUsOf } from "./harm.ts";
import type { History } from "./history.ts";
import type { ActionCause, TimelineBar } from "./incident.ts";
import { nodesText } from "./words.ts";

const MISBEHAVIOURS: Readonly<Record<string, string>> = {
  silent: "stopped voting",
  equivocating: "began to vote both ways",
  delayed: "began to vote late",
  forging: "began to forge its measurements",
  colluding: "began to vote for every proposal",
  correct: "became honest again",
};

/** A card has room only for one short line of code, without a comment. */
const QUOTABLE_ENTRY = /^[^\n#]{1,32}$/;

/** Describes the action as the cause of an incident. */
export function describeCause({ run, clients }: History, fault: Fault): ActionCause {
  const { note, role, nodes, lostNodes, endedUs } = fault;
  const { action } = note.record;
  const spec = observedSpec(run.world, action);
  const sent = clients?.seconds.findLast((one) => endUsOf(one) <= note.record.atUs)?.sent ?? 0;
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
    endedUs: role === "fault" && endedUs !== Infinity ? endedUs : null,
    agentsLost: [...note.placed.values()].filter((node) => lostNodes.includes(node ?? -1)).length,
  };
}

/** Every node has its own Raft process and services, so those are named with their node. An agent exists once. */
function processOf({ note, nodes }: Fault): string {
  const { isLeaderProcess, processLabel = note.record.action.target, placed } = note;
  const node = nodeOfProcess({ note, nodes });
  if (placed.has(processLabel) || node < 0) return processLabel;
  return `${isLeaderProcess ? "Raft" : processLabel} on ${nodeName(node)}`;
}

function faultText(run: Run, fault: Fault): string | undefined {
  const { note } = fault;
  const { action } = note.record;
  const { target } = action;
  const index = run.world.nodes.findIndex(({ name }) => name === target);
  const owner =
    index === note.leaderNode ? "leader's" : index === run.world.scenario.outsideNode && "clients'";
  const machine = owner ? `The ${owner} machine, ${target},` : `Machine ${target}`;
  const process = note.isLeaderProcess ? "The leader's Raft process" : processOf(fault);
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
  const who = isScripted(world, note) ? "The script" : "You";
  if (action.kind === "console" && !QUOTABLE_ENTRY.test(action.text))
    return `${who} evaluated Elixir code on ${action.target}`;
  if (spec !== undefined && spec.narration === undefined)
    return `${who} chose “${spec.title}”${spec.target === "world" ? "" : ` for ${note.processLabel ?? action.target}`}`;
  return describeInput(action, world.actions, {
    who: isScripted(world, note) ? "script" : "you",
    processName: () => note.processLabel ?? action.target,
    names: variableNames(world.scenario),
  });
}

/** The names of the rows in which a timeline can draw the action. */
export function nameRows({ world }: Run, fault: Fault): Pick<TimelineBar, "title" | "family"> {
  const { note, role, lostNodes } = fault;
  const { action } = note.record;
  const { kind, target } = action;
  const spec = observedSpec(world, action);
  const [family, process] = ["Nodes and links", processOf(fault)] as const;
  if (spec?.retunes === "live")
    return { title: role === "fault" ? "Traffic surge" : "Traffic set", family: "Traffic and data" };
  if (spec?.retunes === "training") return { title: "Data changed", family: "Traffic and data" };
  if (kind === "crash_node") return { title: `${target} down`, family };
  if (kind === "pause_node") return { title: `${target} paused`, family };
  if (CUTS.test(kind))
    return { title: lostNodes.length > 0 ? `${nodesText(lostNodes)} cut off` : "Links cut", family };
  if (KILLS.test(kind))
    return { title: `${note.placed.has(process) ? "Agent" : process} killed`, family: "Processes" };
  if (HANGS.test(kind)) return { title: `${process} hung`, family: "Processes" };
  const isLiar = kind === "set_agent_behaviour" && role === "fault";
  const title = isLiar ? "Byzantine agent" : kind === "force" ? "Forced value" : (spec?.title ?? kind);
  return { title, family: spec?.target === "node" || spec?.target === "link" ? family : "Other actions" };
}

/**
 * The clause that says a fault is still in effect. Undefined if the state of its nodes says so, and for a change of the traffic or
 * the data, which may last without harm.
 */
export function describeStanding({ world }: Run, fault: Fault): string | undefined {
  const { note, lostNodes, after, delayedUntilUs } = fault;
  const { action } = note.record;
  const spec = observedSpec(world, action);
  if (spec?.opening?.(action, world.parameters, 0).lasting !== undefined)
    return delayedUntilUs === Infinity ? "the surge has not begun" : undefined;
  if (CUTS.test(action.kind))
    return lostNodes.some((node) => after.at(-1)?.nodes[node] !== "up")
      ? undefined
      : "the network is still cut";
  if (lostNodes.length > 0) return undefined;
  if (action.kind === "crash_node") return `${action.target} is still down`;
  if (action.kind === "pause_node") return `${action.target} is still paused`;
  if (KILLS.test(action.kind)) return `${processOf(fault)} is still down`;
  if (HANGS.test(action.kind)) return `${processOf(fault)} is still not answering`;
  if (action.kind === "set_agent_behaviour") return `${action.target} is still Byzantine`;
  return `the fault “${spec?.title ?? action.kind}” is still on`;
}
