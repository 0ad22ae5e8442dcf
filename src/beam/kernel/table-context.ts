/** The part of the `Context` implementation (`process-context.ts`) that is about tables. */

import type { Context, TableOptions } from "./context.ts";
import type { NameChange } from "./name-observer.ts";
import type { Node } from "./node.ts";
import { answer, isReplaying, replay } from "./syscall-results.ts";
import type { Heir } from "./table.ts";
import * as tables from "./table-calls.ts";
import type { TableKey } from "./table-key.ts";
import type { Pid, Term } from "./term.ts";

export class TableContext {
  protected readonly home: Node;

  constructor(node: Node) {
    this.home = node;
  }

  static reportName(ctx: Context, change: NameChange): void {
    if (ctx instanceof TableContext && !isReplaying(ctx.home)) ctx.home.nameObserver?.changed(change);
  }

  tableNew(name: string, options: TableOptions = {}): boolean {
    const node = this.home;
    return isReplaying(node) ? replay(node) : answer(node, tables.create(node, node.running, name, options));
  }
  tableGet(name: string, key: TableKey): Term {
    const node = this.home;
    return isReplaying(node) ? replay(node) : answer(node, tables.readable(node, name).get(key));
  }
  tableHas(name: string, key: TableKey): boolean {
    const node = this.home;
    return isReplaying(node) ? replay(node) : answer(node, tables.readable(node, name).has(key));
  }
  tablePut(name: string, key: TableKey, value: Term): void {
    const node = this.home;
    if (isReplaying(node)) replay(node);
    else answer(node, tables.writable(node, node.running, name).put(key, value));
  }
  tablePutNew(name: string, key: TableKey, value: Term): boolean {
    const node = this.home;
    return isReplaying(node)
      ? replay(node)
      : answer(node, tables.writable(node, node.running, name).putNew(key, value));
  }
  tableAppend(name: string, key: TableKey, value: Term): void {
    const node = this.home;
    if (isReplaying(node)) replay(node);
    else answer(node, tables.writable(node, node.running, name).append(key, value));
  }
  tableDelete(name: string, key: TableKey): boolean {
    const node = this.home;
    return isReplaying(node)
      ? replay(node)
      : answer(node, tables.writable(node, node.running, name).delete(key));
  }
  tableEntries(name: string): readonly (readonly [TableKey, Term])[] {
    const node = this.home;
    return isReplaying(node) ? replay(node) : answer(node, Array.from(tables.readable(node, name).rows));
  }
  tableSize(name: string): number {
    const node = this.home;
    return isReplaying(node) ? replay(node) : answer(node, tables.readable(node, name).rows.size);
  }
  tableExists(name: string): boolean {
    const node = this.home;
    return isReplaying(node) ? replay(node) : answer(node, node.tables.has(name));
  }
  tableNames(): readonly string[] {
    const node = this.home;
    return isReplaying(node) ? replay(node) : answer(node, tables.names(node));
  }
  tableOwner(name: string): Pid | undefined {
    const node = this.home;
    return isReplaying(node) ? replay(node) : answer(node, node.tables.get(name)?.owner);
  }
  tableDrop(name: string): void {
    const node = this.home;
    if (isReplaying(node)) replay(node);
    else answer(node, tables.drop(node, node.running, name));
  }
  tableGiveAway(name: string, to: Pid): void {
    const node = this.home;
    if (isReplaying(node)) replay(node);
    else answer(node, tables.giveAway(node, node.running, name, to));
  }
  tableSetHeir(name: string, heir: Heir | undefined): void {
    const node = this.home;
    if (isReplaying(node)) replay(node);
    else answer(node, tables.setHeir(node, node.running, name, heir));
  }
}

/** With it, a registry that is built on tables tells the node's `nameObserver` of a change. It is no part of the users' `Context`. */
export const reportName: (ctx: Context, change: NameChange) => void = TableContext.reportName;
