/**
 * Draws the target, parameters and duration of a random fault. Strengths range from a quarter to four times the palette's
 * default, within the allowed bounds.
 */

import { nodeName, type Prng } from "#beam/base/index.ts";
import type { Node, Process, StorageFate } from "#beam/kernel/index.ts";
import { readSupervisor } from "#beam/otp/index.ts";
import type { Action } from "#beam/world/faults/action.ts";
import type { ActionSet } from "#beam/world/faults/action-set.ts";
import type { FieldType, TargetKind } from "#beam/world/faults/action-spec.ts";
import { type FaultFacts, type FaultParameter, makeFault } from "#beam/world/faults/catalogue.ts";
import { bridge, chain, deafOrMute, majoritiesRing } from "#beam/world/faults/partition-shapes.ts";
import { writeSetting } from "#beam/world/faults/settings.ts";
import { findProcess } from "#beam/world/find-process.ts";
import type { World } from "#beam/world/world.ts";
import { readLeader } from "#foundation/consensus/index.ts";
import type { DiskFaultBudget } from "./disk-fault-budget.ts";
import { drawLevel, proposalAt, proposedVariable } from "./proposal.ts";

export interface DrawnFault {
  readonly action: Action;
  /** The action that ends the fault; undefined when there is nothing to end. */
  readonly end: Action | undefined;
  readonly lastsUs: number;
}

export interface Drawing {
  readonly world: World;
  readonly actions: ActionSet;
  readonly prng: Prng;
  readonly diskBudget: DiskFaultBudget;
  /** Deadline for faults that continue on their own, such as a flapping link. */
  readonly untilUs: number;
}

const REASONS = ["shutdown", "{shutdown, done}", "oops", "normal"];
/**
 * Parameters that are fixed because no design is meant to survive the alternative. Messages within a node are never lost,
 * and a server that misses a child's exit or its own timer waits forever, so a full mailbox must kill its process.
 */
const SURVIVABLE: Partial<Record<FaultFacts["id"], Readonly<Record<string, unknown>>>> = {
  limit_process: { policy: "kill" },
};

const SHORTEST_US = 20_000;
/** Durations span a factor of 2^8: some crashes are over before they are noticed, and some outlast an election. */
const DOUBLINGS = 8;

/** Returns undefined when the fault has no possible target. */
export function drawFault(fault: FaultFacts, drawing: Drawing): DrawnFault | undefined {
  const { world, actions, prng } = drawing;
  const target = aim(fault.target, world, prng);
  if (target === undefined) return undefined;
  const values: Record<string, unknown> = {};
  const unused = world.scenario.faultModel?.unusedFields ?? [];
  const parameters = fault.parameters.filter(({ name }) => !unused.includes(name));
  const optional = parameters.filter(({ isOptional }) => isOptional);
  const certain = optional[prng.nextBelow(Math.max(1, optional.length))];
  for (const parameter of parameters) {
    if (parameter.isOptional && parameter !== certain && prng.nextBelow(2) === 0) continue;
    values[parameter.name] = drawValue(parameter, target, drawing);
  }
  const made = makeFault(actions, fault, target, { ...values, ...SURVIVABLE[fault.id] });
  if (!made.ok) return undefined;
  const action = fitted(made.value, actions, drawing.untilUs - world.nowUs);
  const lastsUs = Math.round(SHORTEST_US * (1 << prng.nextBelow(DOUBLINGS)) * (1 + prng.nextUnit()));
  return { action, end: endOfDrawn(action, actions), lastsUs };
}

function drawValue(parameter: FaultParameter, target: string, { world, prng, diskBudget }: Drawing): unknown {
  const { type, initial } = parameter;
  switch (type.is) {
    case "number":
      return drawNumber(type, Number(initial), prng);
    case "choice":
      return drawChoice(parameter.name, type.of, target, { world, prng, diskBudget });
    case "reason":
      return REASONS[prng.nextBelow(REASONS.length - (isSupervisor(world, target) ? 1 : 0))];
    case "nodes":
      return aimAtGroup(world, prng);
    case "groups":
      return deal(world, prng);
    case "links":
      return aimAtLinks(world, prng);
    case "settings": {
      const other = proposalAt(world.scenario, drawLevel(prng));
      return [writeSetting(other.target, other.value)];
    }
    case "value":
      return proposalAt(world.scenario, drawLevel(prng)).value;
  }
}

export function drawNumber(type: FieldType & { readonly is: "number" }, initial: number, prng: Prng): number {
  const scaled = ((initial * (1 << prng.nextBelow(5))) / 4) * (0.5 + prng.nextUnit());
  const value = Math.min(type.max, Math.max(type.min, scaled));
  return type.isWhole ? Math.round(value) : Math.round(value * 1_000) / 1_000;
}

/** A supervisor forced to exit with `normal` would leave its children running, which never happens in OTP. */
function isSupervisor(world: World, target: string): boolean {
  const process = findProcess(world, target);
  return process !== undefined && readSupervisor(process) !== undefined;
}

function drawChoice(
  name: string,
  choices: readonly string[],
  target: string,
  { world, prng, diskBudget }: Omit<Drawing, "untilUs" | "actions">,
): string {
  const node = world.nodes.find((known) => known.name === target);
  const isFate = name === "storage" && node !== undefined;
  const of = isFate ? diskBudget.fatesOf(world, node) : choices.filter((choice) => choice !== "ok");
  const drawn = of[prng.nextBelow(of.length)] as string;
  if (isFate) diskBudget.note(world, node, drawn as StorageFate);
  return drawn;
}

/** Splits all nodes into two or three groups. */
function deal({ nodes }: World, prng: Prng): readonly (readonly string[])[] {
  const groups: string[][] = Array.from({ length: Math.min(nodes.length, 2 + prng.nextBelow(2)) }, () => []);
  const first = prng.nextBelow(groups.length);
  for (const [i, { name }] of nodes.entries()) {
    const group = i < groups.length ? (first + i) % groups.length : prng.nextBelow(groups.length);
    groups[group]?.push(name);
  }
  return groups;
}

/** Shortens an action that continues on its own, so that it ends with the fault phase. */
export function fitted(action: Action, actions: ActionSet, leftUs: number): Action {
  return actions.get(action.kind).fitWithin?.(action, Math.max(1, leftUs / 1_000)) ?? action;
}

/** The action that ends a fault. A hung process is killed, as an operator would do. */
function endOfDrawn(action: Action, actions: ActionSet): Action | undefined {
  if (action.kind === "hang_process") return { kind: "kill_process", target: action.target, reason: "kill" };
  return actions.endOf(action);
}

// Picks the target of a fault among existing nodes, links and processes, with a bias towards the leader, which finds the most
// bugs.
//
// Invariants: it draws only from the given stream, and only reads the world.

/** The leader is picked on purpose one time in this many. */
const LEADER_EVERY = 3;

/** Returns a target in the notation that actions use, or undefined when there is none. */
function aim(target: TargetKind, world: World, prng: Prng): string | undefined {
  switch (target) {
    case "node":
      return aimAtNode(world, prng)?.name;
    case "link":
      return aimAtLink(world, prng);
    case "process":
    case "module":
      return aimAtProcess(world, prng)?.pid.toString();
    case "variable":
      return proposedVariable(world.scenario).name;
    case "agent":
      return undefined;
    case "world":
      return "network";
  }
}

/** Picks a node that is up and not paused. */
function aimAtNode(world: World, prng: Prng): Node | undefined {
  const well = world.nodes.filter((node) => node.up && !node.paused);
  const drawn = well[prng.nextBelow(Math.max(1, well.length))];
  if (prng.nextBelow(LEADER_EVERY) !== 0) return drawn;
  const leader = readLeader(world.nodes);
  return leader === undefined ? drawn : world.nodes[leader.node];
}

/** Picks a link: bidirectional, or one-way one time in three. */
function aimAtLink(world: World, prng: Prng): string {
  const count = world.nodes.length;
  const a = prng.nextBelow(count);
  const b = (a + 1 + prng.nextBelow(count - 1)) % count;
  if (prng.nextBelow(3) === 0) return `${nodeName(a)}>${nodeName(b)}`;
  return `${nodeName(Math.min(a, b))}-${nodeName(Math.max(a, b))}`;
}

/** Never picks a node's root process: its exit crashes the node, which is a separate fault. */
function aimAtProcess(world: World, prng: Prng): Process | undefined {
  const leader = readLeader(world.nodes)?.process;
  if (prng.nextBelow(LEADER_EVERY) === 0 && leader !== undefined) return leader;
  const processes = world.nodes
    .flatMap((node) => world.scenario.faultModel?.targetsOn(node) ?? node.processes())
    .filter((process) => process.parent !== undefined);
  return processes[prng.nextBelow(Math.max(1, processes.length))];
}

/** Picks some but not all nodes, adjacent in a ring. The leader is among them half of the time. */
function aimAtGroup(world: World, prng: Prng): readonly string[] {
  const names = world.nodes.map(({ name }) => name);
  const size = 1 + prng.nextBelow(names.length - 1);
  const drawn = prng.nextBelow(names.length);
  const from = prng.nextBelow(2) === 0 ? (readLeader(world.nodes)?.node ?? drawn) : drawn;
  return Array.from({ length: size }, (_, i) => names[(from + i) % names.length] as string);
}

/** Picks the links of a partial partition: a ring, bridge or chain, or a node that cannot receive or cannot send. */
function aimAtLinks(world: World, prng: Prng): readonly string[] {
  const names = world.nodes.map(({ name }) => name);
  const middle = aimAtNode(world, prng)?.name ?? (names[0] as string);
  const shapes = [
    () => majoritiesRing(names),
    () => bridge(names, middle),
    () => chain(names),
    () => deafOrMute(names, middle, "deaf"),
    () => deafOrMute(names, middle, "mute"),
  ];
  return (shapes[prng.nextBelow(shapes.length)] as () => readonly string[])();
}
