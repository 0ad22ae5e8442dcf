/**
 * A supervisor's children in start order, as a persistent structure in which a restart updates one position.
 *
 * `bySlot` maps a process slot to a child's position. It is only a hint: slots are reused, and pids of two nodes can share
 * one, so a hit is compared with the pid and a mismatch falls back to a linear scan. Stale hints therefore need no cleanup.
 *
 * A small table is scanned by id and compacted on removal. A large one builds a `directory` on first use, which keeps lookup
 * and removal as cheap as in a small one.
 */

import { createLanes } from "../../base/index.ts";
import { mixTerm, Pid, type Term } from "../../kernel/index.ts";
import { sameTerm } from "../same-term.ts";
import type { Child } from "./child-spec.ts";
import { findByPid, stopped } from "./children.ts";
import {
  arrayGet,
  arrayOf,
  arraySet,
  arrayValues,
  EMPTY_ARRAY,
  type RadixArray,
  sparseArrayOf,
} from "./radix-array.ts";

export type ChildTable = {
  /** The number of rows in use. With a directory, this includes the gaps left by removed children. */
  readonly size: number;
  readonly rows: RadixArray<Child>;
  readonly bySlot: RadixArray<number>;
  readonly directory?: { readonly byId: IdIndex; readonly gaps: number };
};

export const FEW_CHILDREN = 128;

export const NO_CHILDREN: ChildTable = { size: 0, rows: EMPTY_ARRAY, bySlot: EMPTY_ARRAY };

export function toTable(children: readonly Child[]): ChildTable {
  const slots = children.map(({ pid }) => pid?.slot ?? -1);
  const places = children.map((_, at) => at);
  return { size: children.length, rows: arrayOf(children), bySlot: sparseArrayOf(slots, places) };
}

/** Builds the id directory if the table is large and has none yet. */
export function indexed(table: ChildTable): ChildTable {
  if (table.size <= FEW_CHILDREN || table.directory !== undefined) return table;
  return { ...table, directory: { byId: indexOfIds(listed(table).map(({ id }) => id)), gaps: 0 } };
}

/** In start order. */
export function listed({ rows, size, directory }: ChildTable): readonly Child[] {
  const children = arrayValues(rows, size);
  return directory === undefined ? children : children.filter((child) => child !== undefined);
}

/** The first child. Under simple_one_for_one, it is the template specification. */
export function firstChild({ rows }: ChildTable): Child | undefined {
  return arrayGet(rows, 0);
}

/** The child whose running process is `pid`. */
export function childByPid(table: ChildTable, pid: Term): Child | undefined {
  if (!(pid instanceof Pid)) return undefined;
  const hinted = arrayGet(table.rows, hintOf(table, pid));
  return hinted?.pid === pid && !hinted.restarting ? hinted : findByPid(listed(table), pid);
}

export function childById(table: ChildTable, id: Term): Child | undefined {
  return arrayGet(table.rows, placeOf(table, id, undefined));
}

/** Replaces the child with the same id. `pid`, its previous process, speeds up the search. */
export function replaceById(table: ChildTable, next: Child, pid = next.pid): ChildTable {
  const at = placeOf(table, next.id, pid);
  return at < 0 ? table : withChild(table, at, next);
}

export function append(table: ChildTable, child: Child): ChildTable {
  const { size, directory } = table;
  if (directory === undefined) return withChild({ ...table, size: size + 1 }, size, child);
  if (size === directory.byId.room) return toTable([...listed(table), child]);
  const byId = withId(directory.byId, child.id, size);
  return withChild({ ...table, size: size + 1, directory: { ...directory, byId } }, size, child);
}

export function dropById(table: ChildTable, id: Term): ChildTable {
  const found = indexed(table);
  const { size, rows, directory } = found;
  if (directory === undefined || 2 * directory.gaps > size)
    return toTable(listed(table).filter((child) => !sameTerm(child.id, id)));
  const at = placeOf(found, id, undefined);
  if (at < 0) return found;
  return {
    ...found,
    rows: arraySet(rows, at, undefined),
    directory: { ...directory, gaps: directory.gaps + 1 },
  };
}

/** Records that a child has stopped: a temporary child is removed, and any other keeps its specification. */
export function letGo(table: ChildTable, gone: Child): ChildTable {
  return gone.restart === "temporary"
    ? dropById(table, gone.id)
    : replaceById(table, stopped(gone), gone.pid);
}

function withChild(table: ChildTable, at: number, child: Child): ChildTable {
  const { size, directory } = table;
  const rows = arraySet(table.rows, at, child);
  const { pid } = child;
  // The process that replaces a dead one often takes its slot, too.
  const isKnown = pid === undefined || pid.slot < 0 || hintOf(table, pid) === at;
  const bySlot = isKnown ? table.bySlot : arraySet(table.bySlot, pid.slot, at);
  return directory === undefined ? { size, rows, bySlot } : { size, rows, bySlot, directory };
}

/** The likely position of this process's child, or -1. */
function hintOf({ bySlot }: ChildTable, pid: Pid): number {
  return arrayGet(bySlot, pid.slot) ?? -1;
}

/** The position of the child with this id, or -1. `pid`, if known, speeds up the search. */
function placeOf(table: ChildTable, id: Term, pid: Pid | undefined): number {
  const hint = pid === undefined ? -1 : hintOf(table, pid);
  if (isAt(table, hint, id)) return hint;
  const { size, directory } = table;
  if (directory !== undefined) return placesOfId(directory.byId, id).find((at) => isAt(table, at, id)) ?? -1;
  for (let at = 0; at < size; at++) if (isAt(table, at, id)) return at;
  return -1;
}

function isAt({ rows }: ChildTable, at: number, id: Term): boolean {
  const child = arrayGet(rows, at);
  return child !== undefined && sameTerm(child.id, id);
}

// An immutable index from id to position in a long list: a hash table whose buckets are a persistent array.
//
// Invariant: a lookup returns a superset of the positions at which the id was added. Nothing is ever removed, so the caller
// must check each candidate.

export type IdIndex = {
  /** The number of buckets, a power of two. It is also the number of positions that the index is sized for. */
  readonly room: number;
  readonly buckets: RadixArray<readonly number[]>;
};

const NOWHERE: readonly number[] = [];
const lanes = createLanes();

/** Indexes these ids at positions 0, 1, 2 …, with capacity for at least one more. */
function indexOfIds(ids: readonly Term[]): IdIndex {
  let room = 1;
  while (room <= ids.length) room *= 2;
  const buckets = Array.from({ length: room }, () => NOWHERE);
  ids.forEach((id, at) => {
    const bucket = bucketOf(id, room);
    buckets[bucket] = [...(buckets[bucket] ?? NOWHERE), at];
  });
  return { room, buckets: arrayOf(buckets) };
}

/** The candidate positions of the id. */
function placesOfId({ room, buckets }: IdIndex, id: Term): readonly number[] {
  return arrayGet(buckets, bucketOf(id, room)) ?? NOWHERE;
}

function withId(index: IdIndex, id: Term, at: number): IdIndex {
  const { room, buckets } = index;
  return { room, buckets: arraySet(buckets, bucketOf(id, room), [...placesOfId(index, id), at]) };
}

/** Uses the term digest, which is the same in every engine, because buckets are process state and so affect state hashes. */
function bucketOf(id: Term, room: number): number {
  mixTerm(lanes.fill(1), id);
  return (lanes[0] as number) & (room - 1);
}
