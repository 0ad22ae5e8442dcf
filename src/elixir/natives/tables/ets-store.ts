/**
 * How ETS tables are stored. Each is a kernel table, so it ends with its owner or goes to its heir. That has one row: the
 * options and a persistent search tree. A write takes logarithmic time, also right after a checkpoint, and tables of every
 * type are traversed in the order of their keys.
 */

import type { Context, Pid, Ref, TableContents, Term } from "#beam/kernel/index.ts";
import { badArgument } from "../../runtime/errors.ts";
import { atomName, isAtom, isRef, type Treap, type Tuple } from "../../terms/kinds.ts";
import { collectItems, EMPTY, lengthOf, listOf } from "../../terms/lists.ts";
import { treapDelete, treapGet, treapPut } from "../../terms/treap.ts";
import { reportClusterNames } from "./cluster-names.ts";

export type Operations = Readonly<Record<string, (ctx: Context, ...args: Term[]) => Term>>;

export type EtsOptions = {
  readonly id: Ref;
  readonly name: Term;
  readonly named_table: boolean;
  readonly type: string;
  readonly protection: string;
  readonly keypos: number;
  readonly heir: readonly [pid: Pid, data: Term] | null;
  readonly compressed: boolean;
  readonly read_concurrency: Term;
  readonly write_concurrency: Term;
  readonly decentralized_counters: Term;
  /** The processes that have called `safe_fixtable`, once for each call. */
  readonly fixedBy: readonly Pid[];
};

export type Stored = readonly [options: EtsOptions, size: number, root: Treap];

export const END_OF_TABLE = "$end_of_table";
export const STORE_PREFIX = "$ets.";
/** From name to id. A row stays when its table has gone with its owner. */
export const NAMES = "$ets";
export const ROW = 0;

export const storeOf = (id: Ref): string => STORE_PREFIX + id.serial;

/** One operation's view of a table. Changes take effect with `save`, so an operation that raises changes nothing. */
export class EtsTable {
  options: EtsOptions;
  size: number;
  /** From each key to the list of its objects, newest first. */
  root: Treap;
  readonly owner: Pid;
  private savedRoot: Treap;

  constructor([options, size, root]: Stored, owner: Pid) {
    this.options = options;
    this.size = size;
    this.root = root;
    this.savedRoot = root;
    this.owner = owner;
  }

  get store(): string {
    return storeOf(this.options.id);
  }
  /** What messages call it. */
  get handle(): Term {
    return this.options.named_table ? this.options.name : this.options.id;
  }
  get isOrdered(): boolean {
    return this.options.type === "ordered_set";
  }
  get isBag(): boolean {
    return this.options.type === "bag" || this.options.type === "duplicate_bag";
  }

  keyOf(object: Tuple): Term {
    return object[this.options.keypos - 1];
  }

  /** A list, newest first. */
  bucket(key: Term): Term {
    return treapGet(this.root, key, !this.isOrdered) ?? EMPTY;
  }

  setBucket(key: Term, bucket: Term): void {
    const count = lengthOf(bucket);
    this.size += count - lengthOf(this.bucket(key));
    this.root =
      count === 0
        ? treapDelete(this.root, key, !this.isOrdered)
        : treapPut(this.root, key, bucket, !this.isOrdered);
  }

  /** Oldest first. */
  lookup(key: Term): Tuple[] {
    return objectsIn(this.bucket(key));
  }

  /** Oldest first. */
  setObjects(key: Term, objects: readonly Tuple[]): void {
    this.setBucket(key, listOf([...objects].reverse()));
  }

  save(ctx: Context): true {
    ctx.tablePut(this.store, ROW, [this.options, this.size, this.root]);
    const { name, named_table } = this.options;
    if (named_table && typeof name === "string")
      reportClusterNames(ctx, name, this.owner, [this.savedRoot, this.root]);
    this.savedRoot = this.root;
    return true;
  }
}

function objectsIn(bucket: Term): Tuple[] {
  const objects: Tuple[] = [];
  collectItems(bucket, objects);
  return objects.reverse();
}

export interface Traversal {
  readonly isReversed?: boolean;
  /** Whether any key below, or above, this one is wanted. */
  readonly wantsBelow?: (key: Term) => boolean;
  readonly wantsAbove?: (key: Term) => boolean;
  /** Also sees some unwanted keys, logarithmically many. It returns true to stop. */
  readonly visit: (key: Term, objects: () => Tuple[]) => boolean;
}

/** True when it was stopped. */
export function traverse(node: Treap, traversal: Traversal): boolean {
  if (node === null) return false;
  const [key, bucket, , left, right] = node;
  const below = traversal.wantsBelow?.(key) === false ? null : left;
  const above = traversal.wantsAbove?.(key) === false ? null : right;
  return (
    traverse(traversal.isReversed ? above : below, traversal) ||
    traversal.visit(key, () => objectsIn(bucket)) ||
    traverse(traversal.isReversed ? below : above, traversal)
  );
}

export function allObjects(table: EtsTable): Tuple[] {
  const all: Tuple[] = [];
  traverse(table.root, {
    visit: (_key, objects) => {
      for (const object of objects()) all.push(object);
      return false;
    },
  });
  return all;
}

/** For observers. Undefined if the kernel table stores no ETS table. */
export function contentsOf(store: string, row: Term, rowsMax: number): TableContents | undefined {
  if (!store.startsWith(STORE_PREFIX)) return undefined;
  const [{ name }, size, root] = row as Stored;
  const rows: Tuple[] = [];
  traverse(root, {
    visit: (_key, objects) => rows.push(...objects().slice(0, rowsMax - rows.length)) >= rowsMax,
  });
  return { name, size, rows };
}

export function tableInStore(ctx: Context, store: string): EtsTable | undefined {
  const owner = ctx.tableOwner(store);
  return owner && new EtsTable(ctx.tableGet(store, ROW) as Stored, owner);
}

/** Undefined when there is no such table. */
export function findTable(ctx: Context, table: Term): EtsTable | undefined {
  if (isRef(table)) return table.node === ctx.node ? tableInStore(ctx, storeOf(table)) : undefined;
  if (!isAtom(table)) badArgument(1, "not an atom or a table identifier");
  const id = ctx.tableExists(NAMES) ? ctx.tableGet(NAMES, atomName(table)) : undefined;
  return id === undefined ? undefined : findTable(ctx, id);
}

/** Undefined frees the name. */
export function setName(ctx: Context, name: Term, id: Ref | undefined): void {
  ctx.tableNew(NAMES, { access: "public", outlivesOwner: true });
  if (id === undefined) ctx.tableDelete(NAMES, String(name ?? "nil"));
  else ctx.tablePut(NAMES, String(name ?? "nil"), id);
}

function open(ctx: Context, handle: Term, isWriting: boolean): EtsTable {
  const table =
    findTable(ctx, handle) ?? badArgument(1, "the table identifier does not refer to an existing ETS table");
  const { protection } = table.options;
  if (table.owner !== ctx.self && (isWriting ? protection !== "public" : protection === "private"))
    badArgument(1, "the table identifier refers to an ETS table with insufficient access rights");
  return table;
}

export const readable = (ctx: Context, handle: Term): EtsTable => open(ctx, handle, false);
export const writable = (ctx: Context, handle: Term): EtsTable => open(ctx, handle, true);

export function refuseType(): never {
  badArgument(1, "the table identifier refers to an ETS table of a type not supported by this operation");
}

export function refuseKey(): never {
  badArgument(2, "not a key that exists in the table");
}
