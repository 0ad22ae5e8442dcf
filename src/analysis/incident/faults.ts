/**
 * Finds what each action broke, and until when. A fault "stands" (is in effect) until the state shows that it is over: its nodes
 * are back, its process runs, or the traffic has fallen.
 */

import { nodeName } from "../../engine/base/index.ts";
import { type DomainEvent, eventsNamed } from "../../engine/world/domain-log.ts";
import { findProcess } from "../../engine/world/find-process.ts";
import { readSource } from "../../platform/cluster/index.ts";
import type { ActionEffects } from "../run/action-effects.ts";
import { isEndOf, observedSpec, roleOf } from "../run/action-role.ts";
import type { InputNote } from "../run/input-note.ts";
import { statusOf } from "../run/input-outcomes.ts";
import type { Run } from "../run/run.ts";
import { MEASURED_AFTER_US } from "./harm.ts";
import type { ActionCause } from "./incident.ts";
import type { NodeHistory, NodeObservation, NodeStates } from "./node-history.ts";

/** An action with what it broke. A cure (an action that ends a fault) or a command also gets this record, but never stands. */
export interface Fault extends ActionEffects {
  readonly role: ActionCause["role"];
  /** The events that the run has kept since the action, including those after later actions. */
  readonly events: readonly DomainEvent[];
  /** The later actions, oldest first. */
  readonly later: readonly InputNote[];
  /** The nodes' states since the action. The first observation shows them as the action left them. */
  readonly after: readonly NodeObservation[];
  readonly nodes: NodeStates;
  /** The nodes that it crashed, froze, cut off or made stop. */
  readonly lostNodes: readonly number[];
  /** When the fault ended. It is infinite while the fault stands, and the action's own time if the action has no lasting effect. */
  readonly endedUs: number;
  /** Present for a setting that had to wait for the config server: when that accepted it. It is infinite until then. */
  readonly delayedUntilUs: number | undefined;
  readonly affectsClients: boolean;
}

export const CUTS = /^(cut_links?|partition|split)$/;
export const KILLS = /^(kill|exit)_process$/;
export const HANGS = /^(hang|suspend)_process$/;
/** These change how the agents vote, or what they may change, and no request depends on that. */
const VOTING_ACTIONS = /^(set_(agent|coordinator)_behaviour|freeze|release|class_tally)$/;
const AGENT_ACTIONS = /^(add|start|stop|suspend|resume|retire|migrate)_agent$/;

/** Returns one `Fault` for each of the run's `actionEffects`. */
export function readFaults(run: Run, { observations, placesAfter }: NodeHistory): readonly Fault[] {
  const notes = run.actionEffects.map(({ note }) => note);
  const faults: Fault[] = [];
  for (const [at, effects] of [...run.actionEffects.entries()].reverse()) {
    const after = observations.slice(placesAfter[at]);
    const known = {
      ...effects,
      role: endsHang(effects.note, notes.slice(0, at)) ? "cure" : roleIn(run, effects.note),
      events: [...effects.events, ...(faults[0]?.events ?? [])],
      later: notes.slice(at + 1),
      after,
      nodes: after[0]?.nodes ?? [],
      delayedUntilUs: findDelay(run, effects.note),
    };
    const isRefused = run.reports.about(effects.note.number)?.refusal !== undefined;
    const isFault = known.role === "fault" && !isRefused;
    const lostNodes = isFault ? findLostNodes(known) : [];
    const endedUs = isFault ? findEnd(run, { ...known, lostNodes }) : effects.note.record.atUs;
    const affectsClients = !isRefused && (lostNodes.length > 0 || canAffectClients(run, effects));
    faults.unshift({ ...known, lostNodes, endedUs, affectsClients });
  }
  return faults;
}

function findDelay(run: Run, note: InputNote): number | undefined {
  const { action, atUs } = note.record;
  if (action.kind !== "set_config") return undefined;
  const isPending = statusOf(run, note).status === "pending";
  const untilUs = isPending ? Infinity : (run.reports.about(note.number)?.atUs ?? atUs);
  return Math.min(untilUs, run.world.nowUs) - atUs > MEASURED_AFTER_US ? untilUs : undefined;
}

/** Whether the action kills a process that an earlier one has hung, and that has not been resumed since. */
function endsHang({ record, pid }: InputNote, earlier: readonly InputNote[]): boolean {
  const last = earlier.findLast((one) => pid !== undefined && one.pid === pid);
  return KILLS.test(record.action.kind) && HANGS.test(last?.record.action.kind ?? "");
}

function roleIn({ world }: Run, { record: { action } }: InputNote): ActionCause["role"] {
  const opening = observedSpec(world, action)?.opening?.(action, world.parameters, 0);
  return opening ? (opening.lasting ? "fault" : "cure") : roleOf(action, world.actions);
}

/** Whether the action may affect requests. It may, unless it is known to concern only the agents, their votes or their training. */
export function canAffectClients({ world }: Run, { note, dip }: ActionEffects): boolean {
  const { kind, target } = note.record.action;
  const isOfAgent = note.placed.has(note.processLabel ?? "") || AGENT_ACTIONS.test(kind);
  if (isOfAgent || VOTING_ACTIONS.test(kind) || dip !== undefined) return false;
  return world.actions.find(kind)?.target !== "variable" || readSource(world.nodes, target) !== "training";
}

/** The node of the process that an action has hit, or -1. */
export function nodeOfProcess({ note, nodes }: Pick<Fault, "note" | "nodes">): number {
  return nodes.findIndex((_, node) => note.pid?.startsWith(`<${nodeName(node)}.`));
}

/** The start of the process that has replaced the one which the action hit. */
export function findRestart({
  note,
  events,
}: Pick<Fault, "note" | "events">): (DomainEvent & { readonly data: { readonly pid: unknown } }) | undefined {
  const process = note.processLabel ?? note.record.action.target;
  return (
    eventsNamed(events, "placement.copy_started").find(({ data }) => data.id === process) ??
    eventsNamed(events, "otp.child_restarted").find(({ data }) => String(data.previous) === note.pid)
  );
}

function findLostNodes(fault: Omit<Fault, "lostNodes" | "endedUs" | "affectsClients">): readonly number[] {
  const { note, nodes, nodesBefore, after, later } = fault;
  const { action } = note.record;
  const { kind, target } = action;
  if (kind === "crash_node" || kind === "pause_node")
    return [...nodes.keys()].filter((node) => nodeName(node) === target);
  // A partition also completes the cut of a node that had lost only its link to the leader.
  const group: readonly string[] = action.kind === "partition" ? action.group : [];
  const isNewlyCut = (node: number): boolean => nodesBefore[node] === "up" || group.includes(nodeName(node));
  if (CUTS.test(kind))
    return [...nodes.keys()].filter((node) => nodes[node] === "cut_off" && isNewlyCut(node));
  if (!KILLS.test(kind)) return [];
  // A supervisor that gives up stops its other children first, which can take seconds.
  const node = nodeOfProcess(fault);
  const stop = (findRestart(fault) ? after.slice(0, 1) : after).find((one) => one.nodes[node] === "down");
  const isByLaterAction = later.some(
    (one) =>
      one.record.atUs < (stop?.atUs ?? 0) &&
      (one.record.action.target === nodeName(node) ||
        (KILLS.test(one.record.action.kind) && nodeOfProcess({ note: one, nodes }) === node)),
  );
  return stop === undefined || isByLaterAction ? [] : [node];
}

function findEnd(run: Run, fault: Omit<Fault, "endedUs" | "affectsClients">): number {
  const { note, later, lostNodes } = fault;
  const { action, atUs } = note.record;
  const spec = observedSpec(run.world, action);
  const timeOf = (isEnd: (one: InputNote) => boolean): number => later.find(isEnd)?.record.atUs ?? Infinity;
  if (spec?.retunes !== undefined)
    return timeOf(({ record }) => observedSpec(run.world, record.action)?.retunes === spec.retunes);
  const cure = spec?.end?.(action);
  const curedUs = cure ? timeOf(({ record }) => isEndOf(record.action, cure)) : Infinity;
  // A cut link stays cut although a new leader reaches both of its ends.
  if (lostNodes.length > 0 && !action.kind.startsWith("cut_")) return Math.min(curedUs, findReturn(fault));
  if (KILLS.test(action.kind) || HANGS.test(action.kind))
    return Math.min(curedUs, findProcessEnd(run, fault));
  if (cure === undefined) return atUs;
  // A second slowdown of a node replaces the first.
  return Math.min(
    curedUs,
    timeOf(
      ({ record }) =>
        record.action.kind === action.kind &&
        record.action.target === action.target &&
        !CUTS.test(action.kind),
    ),
  );
}

/**
 * When the lost nodes had recovered from the fault. If an action directly preceded the first observation of that, it is that
 * action's time.
 */
function findReturn({ note, after, later, lostNodes }: Omit<Fault, "endedUs" | "affectsClients">): number {
  const { kind } = note.record.action;
  const absence = kind === "pause_node" ? "paused" : "down";
  // A crash on the other side can make the cut-off nodes the larger group, which heals nothing.
  const healedUs =
    later.find(({ record }) => record.action.kind.startsWith("heal_"))?.record.atUs ?? Infinity;
  const isBack = ({ nodes, atUs }: NodeObservation): boolean =>
    lostNodes.every((node) =>
      CUTS.test(kind) ? nodes[node] === "up" && atUs >= healedUs : nodes[node] !== absence,
    );
  const lostAt = after.findIndex((one) => !isBack(one));
  const backAt = after.findIndex((one, at) => at > lostAt && isBack(one));
  if (backAt < 0) return Infinity;
  const beforeUs = after[backAt - 1]?.atUs;
  return later.find(({ record }) => record.atUs === beforeUs)?.record.atUs ?? after[backAt]?.atUs ?? Infinity;
}

/** When the fault of a hung or killed process ended: once the process had a successor, or had gone down with its node. */
function findProcessEnd({ world }: Run, fault: Omit<Fault, "endedUs" | "affectsClients">): number {
  const { note, after } = fault;
  const { action, atUs } = note.record;
  const node = nodeOfProcess(fault);
  const downUs = after.find(({ nodes }) => nodes[node] === "down")?.atUs ?? Infinity;
  const endedUs = Math.min(findRestart(fault)?.atUs ?? Infinity, downUs);
  if (endedUs !== Infinity) return endedUs;
  if (HANGS.test(action.kind)) return findProcess(world, note.pid ?? "") ? Infinity : atUs;
  // A process without a restart event may have come back with its supervisor, so its name decides. The fault of an unnamed one ends
  // at once.
  const name = note.killed?.name ?? (note.placed.has(note.processLabel ?? "") ? note.processLabel : null);
  return name == null || world.nodes[node]?.names.has(name) ? atUs : Infinity;
}
