/**
 * ETS tables. A table is owned by a process and deleted when it exits, unless it has an heir;
 * the kernel holds the rows, in insertion order.
 *
 * Copy-on-write: a snapshot shares the rows and the next write copies them once, so unchanged tables cost a checkpoint
 * nothing.
 *
 * A row may hold a growing list (`append`), in place of a duplicate_bag. The list grows in place until it is read; the next
 * append then copies it, so the reader's list never changes.
 *
 * Differences from ETS: sets only; keys are strings, numbers, Pids, Refs and tuples of them; terms are shared, not copied.
 */

import { assert } from "../base/index.ts";
import { type ReadonlyRows, Rows } from "./rows.ts";
import type { TableKey } from "./table-key.ts";
import type { Pid, Term } from "./term.ts";

/** A table's heir. It is sent `["ETS-TRANSFER", id, previous owner, data]` before any process learns of the owner's exit. */
export type Heir = { readonly pid: Pid; readonly id: Term; readonly data: Term };

export interface TableSnapshot {
  readonly name: string;
  readonly owner: Pid;
  readonly heir?: Heir | undefined;
  readonly access: "protected" | "public";
  readonly rows: ReadonlyRows<Term>;
}

export class Table {
  readonly name: string;
  owner: Pid;
  heir: Heir | undefined;
  readonly access: "protected" | "public";
  /** Number of writes, for observers. */
  puts = 0;
  private held: ReadonlyRows<Term>;
  /** The same rows, while no snapshot shares them. */
  private own: Rows<Term> | undefined = undefined;
  /** By key, the lists that no reader has seen yet, which can grow in place. */
  private growing: Rows<Term[]> | undefined = undefined;

  constructor(from: TableSnapshot) {
    this.name = from.name;
    this.owner = from.owner;
    this.heir = from.heir;
    this.access = from.access;
    this.held = from.rows;
  }

  get rows(): ReadonlyRows<Term> {
    this.growing = undefined;
    return this.held;
  }

  get(key: TableKey): Term {
    this.growing?.delete(key);
    return this.held.get(key);
  }

  has(key: TableKey): boolean {
    return this.held.has(key);
  }

  put(key: TableKey, value: Term): void {
    this.puts++;
    this.growing?.delete(key);
    (this.own ?? this.unshare()).set(key, value);
  }

  /** Inserts only if the key is absent. Returns whether it did. */
  putNew(key: TableKey, value: Term): boolean {
    const isNew =
      this.own === undefined
        ? !this.has(key) && this.unshare().setNew(key, value)
        : this.own.setNew(key, value);
    if (isNew) this.puts++;
    return isNew;
  }

  /** Adds a value to the list under a key; the first one makes the row. */
  append(key: TableKey, value: Term): void {
    const own = this.growing?.get(key);
    if (own !== undefined) {
      own.push(value);
      return;
    }
    const before = this.held.get(key);
    if (before === undefined) {
      this.put(key, [value]);
      return;
    }
    assert(Array.isArray(before), "only a list can grow");
    const list = [...before, value];
    this.put(key, list);
    this.growing ??= new Rows();
    this.growing.set(key, list);
  }

  /** True when there was such a row. */
  delete(key: TableKey): boolean {
    this.growing?.delete(key);
    return this.own === undefined ? this.has(key) && this.unshare().delete(key) : this.own.delete(key);
  }

  snapshot(): TableSnapshot {
    this.own = undefined;
    return { name: this.name, owner: this.owner, heir: this.heir, access: this.access, rows: this.rows };
  }

  private unshare(): Rows<Term> {
    this.own = this.held.copy();
    this.held = this.own;
    return this.own;
  }
}
