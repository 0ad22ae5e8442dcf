/** Joins each action with the record of its fault: which nodes it took out, and until when something was broken. */

import { nodeName } from "#beam/base/index.ts";
import type { DomainEvent } from "#beam/world/domain-log.ts";
import type { FaultEffect } from "#beam/world/faults/fault-declaration.ts";
import { readSource } from "#mabeam/platform/index.ts";
import type { Fault } from "../faults/fault.ts";
import { findRestart } from "../faults/repairs.ts";
import type { ActionEffects } from "../run/action-effects.ts";
import { declareFault, roleOf } from "../run/action-role.ts";
import type { InputNote } from "../run/input-note.ts";
import { statusOf } from "../run/input-outcomes.ts";
import type { Run } from "../run/run.ts";
import { MEASURED_AFTER_US } from "./harm.ts";
import type { ActionCause } from "./incident.ts";
import type { NodeHistory, NodeObservation, NodeStates } from "./node-history.ts";

/** An action with what it broke. A cure (an action that ends a fault) or a command also gets this record, but never stands. */
export interface TakenAction extends ActionEffects {
  readonly role: ActionCause["role"];
  /** Undefined for a cure, a command, and a request that has not been carried out. */
  readonly record: Fault | undefined;
  /** As the action declares it. A kill has it also where it is the cure of a hang. */
  readonly effect: FaultEffect | undefined;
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
  /** The number of the input that ended it. */
  readonly endedBy: number | null;
  /** Present for a setting that had to wait for the config server: when that accepted it. It is infinite until then. */
  readonly delayedUntilUs: number | undefined;
  readonly affectsClients: boolean;
}

/** These change how the agents vote, or what they may change, and no request depends on that. */
const VOTING_ACTIONS = /^(set_(agent|coordinator)_behaviour|freeze|release)$/;
const AGENT_ACTIONS = /^(add|start|stop|suspend|resume|retire|migrate)_agent$/;

/** Returns one `TakenAction` for each of the run's `actionEffects`. */
export function readTakenActions(
  run: Run,
  { observations, placesAfter }: NodeHistory,
): readonly TakenAction[] {
  const notes = run.actionEffects.map(({ note }) => note);
  const faults: TakenAction[] = [];
  for (const [at, effects] of [...run.actionEffects.entries()].reverse()) {
    const after = observations.slice(placesAfter[at]);
    const { note } = effects;
    const record = run.faults.findLast(({ input }) => input === note.number);
    const declared = declareFault(run.world, note.record.action);
    const effect = declared && (declared.effect ?? "impair");
    const known = {
      ...effects,
      record,
      effect,
      after,
      role: effect === "kill" && record === undefined ? "cure" : roleOf(run.world, note.record.action),
      events: [...effects.events, ...(faults[0]?.events ?? [])],
      later: notes.slice(at + 1),
      nodes: after[0]?.nodes ?? [],
      delayedUntilUs: findDelay(run, note),
    };
    const isRefused = statusOf(run, note).status === "refused";
    const lostNodes = findLostNodes(known);
    const end =
      known.role === "fault" && !isRefused ? findEnd(run, known, lostNodes) : endAt(note.record.atUs);
    const affectsClients = !isRefused && (lostNodes.length > 0 || canAffectClients(run, effects));
    faults.unshift({ ...known, ...end, lostNodes, affectsClients });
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

/** Whether the action may affect requests. It may, unless it is known to concern only the agents, their votes or their training. */
export function canAffectClients({ world }: Run, { note, dip }: ActionEffects): boolean {
  const { kind, target } = note.record.action;
  const isOfAgent = note.placed.has(note.processLabel ?? "") || AGENT_ACTIONS.test(kind);
  if (isOfAgent || VOTING_ACTIONS.test(kind) || dip !== undefined) return false;
  return world.actions.find(kind)?.target !== "variable" || readSource(world.nodes, target) !== "training";
}

/** The node of the process that an action has hit, or -1. */
function nodeOfProcess({ note, nodes }: Pick<TakenAction, "note" | "nodes">): number {
  return nodes.findIndex((_, node) => note.pid?.startsWith(`<${nodeName(node)}.`));
}

export function isCut({ effect }: Pick<TakenAction, "effect">): boolean {
  return effect === "cut" || effect === "partition";
}

type End = Pick<TakenAction, "endedUs" | "endedBy">;
type Known = Omit<TakenAction, keyof End | "lostNodes" | "affectsClients">;

function findLostNodes(action: Known): readonly number[] {
  const { record, nodes, nodesBefore, after, later } = action;
  if (record === undefined) return [];
  const isHit = (node: number): boolean => record.nodes.includes(nodeName(node));
  if (record.effect === "crash" || record.effect === "pause") return [...nodes.keys()].filter(isHit);
  // A partition also completes the cut of a node that had lost only its link to the leader.
  if (isCut(record))
    return [...nodes.keys()].filter(
      (node) => nodes[node] === "cut_off" && (nodesBefore[node] === "up" || isHit(node)),
    );
  if (record.effect !== "kill") return [];
  // A supervisor that gives up stops its other children first, which can take seconds.
  const node = nodeOfProcess(action);
  const stop = (findRestart(action) ? after.slice(0, 1) : after).find((one) => one.nodes[node] === "down");
  const isByLaterAction = later.some(
    (one) =>
      one.record.atUs <= (stop?.atUs ?? 0) &&
      (one.record.action.target === nodeName(node) || one.killed?.node === node),
  );
  return stop === undefined || isByLaterAction ? [] : [node];
}

function endAt(endedUs: number, endedBy: number | null = null): End {
  return { endedUs, endedBy };
}

/** The record's end, except that a killed or hung process counts as broken until it has a successor. */
function findEnd({ world }: Run, action: Known, [lostNode]: readonly number[]): End {
  const { record, note, later, after } = action;
  const { atUs } = note.record;
  if (record?.toUs == null) return endAt(Infinity);
  const { effect, fromUs, toUs, endedBy } = record;
  const ender = later.find(({ number }) => number === endedBy);
  const recorded = endAt(ender?.record.atUs ?? (toUs === fromUs ? atUs : toUs), endedBy);
  if (effect !== "kill" && (effect !== "hang" || (ender && !ender.killed))) return recorded;
  if (lostNode !== undefined) {
    const back = world.outages.items.find(
      (one) => one.isOver && one.peer === null && one.node === lostNode && one.atUs >= atUs,
    );
    return endAt(back?.atUs ?? Infinity, back?.inputSeq);
  }
  const node = nodeOfProcess(action);
  const downUs = after.find(({ nodes }) => nodes[node] === "down")?.atUs ?? Infinity;
  const replacedUs = Math.min(findRestart(action)?.atUs ?? action.replacedUs ?? Infinity, downUs);
  if (replacedUs !== Infinity) return endAt(replacedUs, endedBy);
  if (effect === "hang") return recorded;
  // Something other than a supervisor may have started it again, so its name decides. The fault of an unnamed one ends at once.
  const name = note.killed?.name ?? (note.placed.has(note.processLabel ?? "") ? note.processLabel : null);
  return endAt(name == null || world.nodes[node]?.names.has(name) ? atUs : Infinity);
}
