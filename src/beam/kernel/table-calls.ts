/** System calls about tables: who may create, read and write them (ets manual, "Access rights"). */

import { noteTableWrite } from "./console-effects.ts";
import type { TableOptions } from "./context.ts";
import { traceTableWrite } from "./effect-trace.ts";
import type { Node } from "./node.ts";
import type { Process } from "./process.ts";
import { Rows } from "./rows.ts";
import { SIGNAL } from "./signal.ts";
import { refuse } from "./syscall-results.ts";
import { type Heir, Table } from "./table.ts";
import type { Pid } from "./term.ts";

export function create(node: Node, process: Process, name: string, options: TableOptions): boolean {
  if (node.tables.has(name)) return false;
  const access = options.access ?? "protected";
  if (options.outlivesOwner !== true) own(process, name);
  node.tables.add(new Table({ name, owner: process.pid, access, rows: new Rows() }));
  return true;
}

function own(process: Process, name: string): void {
  const parts = process.parts();
  parts.tables = [...(parts.tables ?? []), name];
}

function disown(node: Node, table: Table): void {
  const parts = node.find(table.owner)?.parts();
  if (parts !== undefined) parts.tables = parts.tables?.filter((name) => name !== table.name);
}

function transfer(node: Node, table: Table, to: Process): void {
  disown(node, table);
  table.owner = to.pid;
  own(to, table.name);
}

function owned(node: Node, process: Process, name: string): Table {
  const table = readable(node, name);
  return table.owner === process.pid
    ? table
    : refuse(node, "badarg", `another process owns the table "${name}"`);
}

const localProcess = (node: Node, pid: Pid): Process | undefined =>
  pid.node === node.index ? node.find(pid) : undefined;

export function names(node: Node): string[] {
  return Array.from(node.tables.values(), (table) => table.name);
}

export function drop(node: Node, process: Process, name: string): void {
  disown(node, writable(node, process, name));
  node.tables.delete([name]);
}

export function giveAway(node: Node, process: Process, name: string, to: Pid): void {
  transfer(node, owned(node, process, name), localProcess(node, to) ?? refuse(node, "badarg"));
}

export function setHeir(node: Node, process: Process, name: string, heir: Heir | undefined): void {
  owned(node, process, name).heir = heir;
}

/** The tables of an exiting process go to those of their heirs that are alive. */
export function passToHeirs(node: Node, process: Process, tables: readonly string[]): void {
  for (const name of tables) {
    const table = node.tables.get(name);
    if (table?.heir === undefined) continue;
    const { pid, id, data } = table.heir;
    const heir = localProcess(node, pid);
    if (heir === undefined || heir === process) continue;
    transfer(node, table, heir);
    node.dispatch(SIGNAL.message, pid, process.pid, ["ETS-TRANSFER", id, process.pid, data], node.currentSeq);
  }
}

export function readable(node: Node, name: string): Table {
  return node.tables.get(name) ?? refuse(node, "badarg", `${node.name} has no table "${name}"`);
}

export function writable(node: Node, process: Process, name: string): Table {
  const table = readable(node, name);
  if (table.owner !== process.pid && table.access === "protected")
    refuse(node, "badarg", `only its owner may write to the table "${name}"`);
  if (node.consoleActor !== undefined) noteTableWrite(node, table);
  if (node.effectTraces !== undefined) traceTableWrite(node, table);
  return table;
}
