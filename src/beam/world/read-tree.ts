/**
 * Reads the supervision tree of a node from its processes: supervisors, their children (including stopped and
 * restarting ones), and unsupervised processes.
 *
 * An orphan is a live process, other than the node's first, that is neither supervised nor linked to its spawner.
 */

import { formatTerm, isConsoleProcess, type Node, Pid, type Process } from "../kernel/index.ts";
import { isSupervisor, readSupervisor, type SupervisedChild, type SupervisorView } from "../otp/index.ts";

export interface TreeRow {
  /** Ids from the root down; stable across restarts. */
  readonly path: string;
  readonly parentPath: string | undefined;
  readonly depth: number;
  readonly kind: "supervisor" | "worker";
  readonly label: string;
  readonly process: Process | undefined;
  /** Its entry in its supervisor; undefined for the root. */
  readonly child: SupervisedChild | undefined;
  /** Its own supervisor state; undefined for workers. */
  readonly supervisor: SupervisorView | undefined;
}

/** The supervision relation, without tree order or paths. */
export interface Supervision {
  /** In slot order. */
  readonly views: readonly SupervisorView[];
  /** True at the slots of supervisors and their children. */
  readonly slots: readonly boolean[];
  readonly isOrphan: (process: Process | undefined) => process is Process;
}

export interface Tree extends Supervision {
  readonly rows: readonly TreeRow[];
}

/** Initial capacity; a node may have a million slots and ten supervised processes. */
const SLOTS_USUAL = 64;

export function readSupervision(node: Node, supervisors: readonly Process[]): Supervision {
  const views = supervisors.map((process) => readSupervisor(process) as SupervisorView);
  const slots = new Array<boolean>(Math.min(node.slots.length, SLOTS_USUAL));
  for (const { pid } of supervisors) slots[pid.slot] = true;
  for (const { children } of views)
    for (const { pid } of children)
      if (pid instanceof Pid && node.find(pid) !== undefined) slots[pid.slot] = true;
  const isOrphan = (process: Process | undefined): process is Process =>
    process !== undefined &&
    slots[process.pid.slot] !== true &&
    !isRootOrHelper(process) &&
    !isStartedByConsole(process);
  return { views, slots, isOrphan };
}

export function readTree(node: Node): Tree {
  const supervisors = supervisorsOf(node);
  const supervision = readSupervision(node, supervisors);
  const views = new Map(supervision.views.map((view, i) => [supervisors[i], view]));
  const rows: TreeRow[] = [];
  const add = (
    process: Process | undefined,
    child: SupervisedChild | undefined,
    parent: TreeRow | undefined,
  ): void => {
    const label = child === undefined ? formatTerm(process?.label ?? "?") : formatTerm(child.id, 40);
    const supervisor = views.get(process);
    const supervises = process === undefined ? child?.type === "supervisor" : isSupervisor(process);
    const kind = supervises ? "supervisor" : "worker";
    const path = `${parent?.path ?? node.name}/${label}`;
    const row: TreeRow = {
      path,
      parentPath: parent?.path,
      depth: (parent?.depth ?? 0) + 1,
      kind,
      label,
      process,
      child,
      supervisor,
    };
    rows.push(row);
    for (const below of supervisor?.children ?? []) {
      const pid = below.pid instanceof Pid ? below.pid : undefined;
      add(pid === undefined ? undefined : node.find(pid), below, row);
    }
  };
  const children = new Set<unknown>();

  for (const view of views.values()) for (const { pid } of view.children) children.add(pid);
  for (const process of supervisors) if (!children.has(process.pid)) add(process, undefined, undefined);
  return { ...supervision, rows };
}

/** In slot order. Filters the slot array directly, because few of up to a million processes are supervisors. */
export function supervisorsOf(node: Node): readonly Process[] {
  return node.slots.filter((process): process is Process => process !== undefined && isSupervisor(process));
}

/** The node's first process, one still starting, or one that will die with the process that spawned it. */
function isRootOrHelper(process: Process): boolean {
  if (process.parent === undefined || process.loop === undefined) return true;
  return process.isLinkedTo(process.parent);
}

/** An Elixir process that the console has started is not expected to have a supervisor. */
function isStartedByConsole({ entry, pid }: Process): boolean {
  return entry.module === "elixir" && isConsoleProcess(pid);
}
