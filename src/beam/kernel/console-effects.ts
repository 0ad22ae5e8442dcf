/**
 * Records what the console has started and changed, so that checkers excuse that and nothing else.
 *
 * A process belongs to the console if it was spawned in a console turn: one of such a process, or one that handles a message
 * from it. The console has changed a node once it has handed data of its own to anything else there.
 *
 * Invariant: simulated code reads none of this, and it is not hashed.
 */

import type { Node } from "./node.ts";
import type { Process } from "./process.ts";
import type { Table } from "./table.ts";
import { isTagged, type Pid, type Term } from "./term.ts";

/** The node of a console, and a time at which it was evaluating an entry. */
export interface ConsoleOrigin {
  readonly node: number;
  readonly atUs: number;
}

/** A pid is marked when it is made, and keeps its identity in snapshots and on other nodes, so this needs no rewinding. */
const CONSOLE_PIDS = new WeakMap<Pid, ConsoleOrigin | undefined>();

/** The server through which other nodes spawn processes. It keeps nothing of a request. */
export const REX = "rex";

/** The requests of `:sys` and of supervisors that only read. */
const QUERIES: readonly string[] = [
  "get_state",
  "get_status",
  "which_children",
  "count_children",
  "get_childspec",
  "which_child",
];

export function isConsoleProcess(pid: Pid | undefined): boolean {
  return pid !== undefined && CONSOLE_PIDS.has(pid);
}

/** A console's own server and evaluator have no origin, because they serve every entry. */
export function markConsoleProcess(pid: Pid, origin?: ConsoleOrigin): void {
  CONSOLE_PIDS.set(pid, origin);
}

/** Identifies the entry behind what a console's process does at that time: the one that started it or its ancestor. */
export function findConsoleOrigin(pid: Pid, atUs: number): ConsoleOrigin {
  return CONSOLE_PIDS.get(pid) ?? { node: pid.node, atUs };
}

/** To be called before each turn on a node that `hasConsole`. */
export function noteTurn(node: Node, process: Process, from: Pid | undefined, message: Term): void {
  const isOwn = isConsoleProcess(process.pid);
  node.consoleActor = isOwn ? process.pid : isConsoleProcess(from) ? from : undefined;
  if (isOwn || node.consoleActor === undefined || process.name === REX) return;
  if (!isQuery(message)) node.isChangedByConsole = true;
}

function isQuery(message: Term): boolean {
  const request = isTagged(message, "system") || isTagged(message, "$gen_call") ? message[2] : undefined;
  return QUERIES.some((query) => request === query || isTagged(request, query));
}

/** An exit reason that is an atom is an ordinary fault, which every checker must be able to follow. */
export function noteExitSignal(node: Node, to: Process, notice: Term): void {
  const [, from, reason] = notice as readonly [string, Pid, Term];
  if (typeof reason !== "string" && isConsoleProcess(from)) noteChangeOf(node, to.pid);
}

/** Tables that outlive their owner are left out: a language's runtime keeps its atoms and settings there. */
export function noteTableWrite(node: Node, { name, owner }: Table): void {
  if (node.find(owner)?.rare?.tables?.includes(name) === true) noteChangeOf(node, owner);
}

/** The console acts on a process, which is a change unless that is its own. */
export function noteChangeOf(node: Node, target: Pid | string): void {
  if (!isConsoleProcess(typeof target === "string" ? node.names.get(target) : target))
    node.isChangedByConsole = true;
}
