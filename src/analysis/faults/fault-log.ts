/**
 * Keeps the record of a run's faults, from what their actions declare.
 *
 * Invariants
 * - A fault begins when its action takes effect. For a request, that is when a process reports it done.
 * - A fault that declares `stands` ends when the state says so, whatever has ended it.
 */

import { nodeName } from "#beam/base/index.ts";
import type { Node, Process } from "#beam/kernel/index.ts";
import type { Action } from "#beam/world/faults/action.ts";
import type { FaultDeclaration } from "#beam/world/faults/fault-declaration.ts";
import { parsePid } from "#beam/world/faults/targets.ts";
import { findProcess } from "#beam/world/find-process.ts";
import { withoutPress } from "#beam/world/press.ts";
import type { World } from "#beam/world/world.ts";
import { declareFault, observedSpec } from "../run/action-role.ts";
import type { InputNote } from "../run/input-note.ts";
import { type Fault, listStanding, nameNodes } from "./fault.ts";

export class FaultLog {
  readonly #world: World;
  #all: readonly Fault[] = [];
  #standing: readonly Fault[] = [];

  constructor(world: World) {
    this.#world = world;
  }

  /** Oldest first. The list is immutable, so it is its own capture. */
  get all(): readonly Fault[] {
    return this.#all;
  }

  restore(all: readonly Fault[]): void {
    this.#all = all;
    this.#standing = listStanding(all);
  }

  /** Call it just before an action is applied, or when a request has been carried out. */
  addInput(note: InputNote): void {
    const { action } = note.record;
    const declared = declareFault(this.#world, action);
    const fault = declared && createFault(this.#world, note, declared);
    const killsHung = (one: Fault): boolean =>
      fault?.effect === "kill" && one.effect === "hang" && one.pid === fault.pid;
    const isCure = this.#standing.some(killsHung);
    this.#end(note.number, (one) => {
      if (killsHung(one)) return true;
      if (this.#declaration(one)?.stands)
        return (
          one.action.kind === action.kind &&
          one.subject === fault?.subject &&
          one.pid === fault.pid &&
          String([one.nodes, one.links]) === String([fault.nodes, fault.links])
        );
      return isCuredBy(one, note) || this.#settingOf(one.action) === this.#settingOf(action);
    });
    if (fault !== undefined && !isCure) this.restore([...this.#all, fault]);
  }

  /** Ends the faults that the state no longer has. `input` has just been applied, if it is not 0. */
  review(input = 0): void {
    this.#end(input, (fault) => !this.#stands(fault));
  }

  /** Call it while the process exits. */
  addExit(node: Node, process: Process): void {
    if (this.#standing.length === 0) return;
    this.#end(0, (fault) => {
      const isGone =
        fault.pid !== null &&
        (node.halting ? fault.nodes.includes(node.name) : fault.pid === String(process.pid));
      if (isGone) return !this.#declaration(fault)?.stands?.(undefined);
      // An armed callback fault is used up by a crash.
      return this.#world.actions.find(fault.action.kind)?.target === "module" && !this.#stands(fault);
    });
  }

  #declaration({ action }: Fault): FaultDeclaration | undefined {
    return declareFault(this.#world, action);
  }

  #stands(fault: Fault): boolean {
    const found = fault.pid === null ? undefined : findProcess(this.#world, fault.pid);
    const process = found && this.#world.nodes[found.pid.node]?.up ? found : undefined;
    return this.#declaration(fault)?.stands?.(process) ?? (fault.pid === null || process !== undefined);
  }

  /** Actions with the same setting replace each other. */
  #settingOf(action: Action): string {
    return observedSpec(this.#world, action)?.retunes ?? `${action.kind} ${action.target}`;
  }

  #end(input: number, isOver: (fault: Fault) => boolean): void {
    const over = this.#standing.filter(isOver);
    if (over.length === 0) return;
    const toUs = this.#world.nowUs;
    this.restore(
      this.#all.map((one) =>
        over.includes(one) ? { ...one, toUs, endedBy: input > one.input ? input : null } : one,
      ),
    );
  }
}

function isCuredBy({ cure, pid }: Fault, note: InputNote): boolean {
  if (cure === null) return false;
  const given: Readonly<Record<string, unknown>> = {
    ...note.record.action,
    ...(pid === note.pid && { target: cure.action.target }),
  };
  return Object.entries(cure.action).every(([field, value]) => String(value) === String(given[field]));
}

function createFault(world: World, note: InputNote, declared: FaultDeclaration): Fault {
  const { action } = note.record;
  const { target: kind, end } = world.actions.get(action.kind);
  const { mark, effect = "impair", cureAction = end?.(action) } = declared;
  const pid =
    declared.process === undefined ? note.pid : findProcess(world, declared.process)?.pid.toString();
  const nodes =
    declared.nodes ?? (kind === "link" ? null : (pid ?? action.target).match(/(?<=^<?)n\d+\b/g)) ?? [];
  const links = declared.links ?? (kind === "link" ? [action.target] : []);
  const target = kind === "link" ? `link ${action.target}` : (note.processLabel ?? action.target);
  const subject = declared.subject ?? (kind === "world" ? nameNodes(nodes) : target);
  const label = `${subject} ${mark}`.trim();
  const hit = nameHit(world, note, subject);
  // Several nodes have a process of the same name.
  const cured = note.pid === undefined ? subject : nameProcess(note, world.nodes.length);
  const title = declared.cure?.replace("{subject}", () => cured);
  return {
    input: note.number,
    press: note.press,
    action,
    effect,
    subject,
    mark,
    label,
    nodes,
    pid: pid ?? null,
    links: links.map((link) => link.split(/[->]/)),
    began: declared.began?.(hit) ?? null,
    // Another node may lead by the time it ends.
    ended:
      declared.ended?.(nameHit(world, { ...note, leaderNode: undefined, isLeaderProcess: false }, subject)) ??
      null,
    still: declared.still ?? `the fault “${label}” is still on`,
    cure: cureAction
      ? { title: title ?? world.actions.get(cureAction.kind).title, action: withoutPress(cureAction) }
      : null,
    fromUs: world.nowUs,
    toUs: cureAction || declared.stands ? null : world.nowUs,
    endedBy: null,
  };
}

/** What an action hits, as the subject of a sentence. */
function nameHit({ nodes, scenario }: World, note: InputNote, subject: string): string {
  if (note.pid !== undefined)
    return note.isLeaderProcess ? "The leader's Raft process" : nameProcess(note, nodes.length);
  const index = nodes.findIndex(({ name }) => name === subject);
  if (index < 0) return subject;
  const owner = index === note.leaderNode ? "leader's" : index === scenario.outsideNode && "clients'";
  return owner ? `The ${owner} machine, ${subject},` : `Machine ${subject}`;
}

/** Every node has its own Raft process and services, so those are named with their node. An agent exists once. */
export function nameProcess(note: InputNote, nodeCount: number): string {
  const { isLeaderProcess, processLabel = note.record.action.target, placed, pid = "" } = note;
  const node = parsePid(pid)?.node;
  if (placed.has(processLabel) || node === undefined || nodeCount === 1) return processLabel;
  return `${isLeaderProcess ? "Raft" : processLabel} on ${nodeName(node)}`;
}
