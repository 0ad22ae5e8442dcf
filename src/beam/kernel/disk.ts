/**
 * A node's disk: a key-value store that survives a node crash.
 *
 * A write is visible on the node at once and becomes durable `syncUs` later. Until then it is *pending*: a crash may lose
 * it, and signals sent after it stay on the node (see `barrier.ts`). With the default `syncUs` of 0, a write is durable
 * before the call returns.
 *
 * Copy-on-write, like tables. Each pending write keeps the previous value so that it can be rolled back.
 *
 * Invariants
 * - Writes become durable in the order in which they were made.
 * - With no pending write, reads return exactly what would survive a crash.
 */

import { DAMAGED } from "./damaged.ts";
import type { Term } from "./term.ts";

/** `full` refuses writes but allows deletes, `read_only` refuses both, and `stuck` accepts them but never syncs. */
export type DiskMode = "ok" | "full" | "read_only" | "stuck";

/** What a node finds on its disk when it starts again after a crash. */
export type StorageFate = "kept" | "lost_unsynced" | "torn" | "corrupt" | "wiped";

/** Why a write is refused: the reason a process sees, as Erlang's `file` module names it. */
export type DiskRefusal = "enospc" | "erofs";

/** A write that is not durable yet, and what was there before it. */
export interface PendingWrite {
  readonly key: string;
  readonly existed: boolean;
  readonly before: Term;
  readonly dueUs: number;
}

export interface DiskSnapshot {
  readonly files: ReadonlyMap<string, Term>;
  readonly pending: readonly PendingWrite[];
  readonly durable: number;
  readonly lastKey: string | undefined;
  readonly armedUs: number;
  readonly syncUs: number;
  readonly mode: DiskMode;
}

const NEVER = Number.POSITIVE_INFINITY;
const NONE: readonly PendingWrite[] = [];

export class Disk {
  /** How long a write takes to become durable, in µs. */
  syncUs = 0;
  mode: DiskMode = "ok";
  /** Oldest first. */
  pending: readonly PendingWrite[] = NONE;
  /** Number of delayed writes that have become durable or were rolled back. */
  durable = 0;
  /** Time of the next scheduled sync event; Infinity if there is none. */
  armedUs = NEVER;
  #files: Map<string, Term>;
  #shared = false;
  /** The record that became durable last: the tail that a crash may damage. */
  #lastKey: string | undefined = undefined;

  /** Caches the last record read until it is written, because checkers read the same one after every step. */
  #readKey: string | undefined = undefined;
  #read: Term = undefined;

  /** An empty disk, or one that shares the files of a snapshot. */
  constructor(from?: DiskSnapshot) {
    this.#files = (from?.files as Map<string, Term> | undefined) ?? new Map();
    this.#shared = from !== undefined;
    if (from === undefined) return;
    this.syncUs = from.syncUs;
    this.mode = from.mode;
    this.pending = from.pending;
    this.durable = from.durable;
    this.armedUs = from.armedUs;
    this.#lastKey = from.lastKey;
  }

  get files(): ReadonlyMap<string, Term> {
    return this.#files;
  }

  get(key: string): Term {
    if (key !== this.#readKey) {
      this.#readKey = key;
      this.#read = this.#files.get(key);
    }
    return this.#read;
  }

  /** Writes a record directly, regardless of the disk's mode and sync delay. */
  put(key: string, value: Term): void {
    this.#own(key).set(key, value);
    this.#lastKey = key;
  }

  delete(key: string): void {
    this.#own(key).delete(key);
  }

  /** Why a write would be refused now. */
  refusal(isDelete: boolean): DiskRefusal | undefined {
    if (this.mode === "read_only") return "erofs";
    return this.mode === "full" && !isDelete ? "enospc" : undefined;
  }

  /** True when what is written now will be durable only later. */
  get isDelayed(): boolean {
    return this.syncUs > 0 || this.mode === "stuck" || this.pending.length > 0;
  }

  /** Saves the current value of `key` before a delayed write, so that the write can be rolled back. */
  expect(key: string, nowUs: number): void {
    const last = this.pending.at(-1)?.dueUs ?? 0;
    const dueUs = this.mode === "stuck" ? NEVER : Math.max(last, nowUs + this.syncUs);
    const write = { key, existed: this.#files.has(key), before: this.#files.get(key), dueUs };
    this.pending = [...this.pending, write];
  }

  /** Number of the newest write. A signal sent now may leave once `durable` reaches it. */
  get written(): number {
    return this.durable + this.pending.length;
  }

  /** Makes the writes that are due durable. */
  settle(nowUs: number): void {
    let count = 0;
    while ((this.pending[count]?.dueUs ?? NEVER) <= nowUs) count++;
    if (count === 0) return;
    this.#lastKey = this.pending[count - 1]?.key;
    this.pending = count === this.pending.length ? NONE : this.pending.slice(count);
    this.durable += count;
  }

  /** Changes the mode and the sync delay. Stuck writes are retried now. */
  become(mode: DiskMode, syncUs: number, nowUs: number): void {
    const wasStuck = this.mode === "stuck";
    this.mode = mode;
    this.syncUs = syncUs;
    if (mode === "stuck") this.pending = this.pending.map((write) => ({ ...write, dueUs: NEVER }));
    else if (wasStuck) this.pending = this.pending.map((write) => ({ ...write, dueUs: nowUs + syncUs }));
  }

  /** Applies the outcome of a crash to the disk. `draw` returns an integer in [0, bound). */
  recover(fate: StorageFate, draw: (bound: number) => number): void {
    const { pending } = this;
    this.armedUs = NEVER;
    this.pending = NONE;
    this.durable += pending.length;
    this.#readKey = undefined;
    if (fate === "wiped") this.#files = new Map();
    if (fate === "wiped" || fate === "kept") return;
    const torn = fate === "torn" && pending.length > 0 ? draw(pending.length) : -1;
    for (let i = pending.length - 1; i > torn; i--) this.#takeBack(pending[i] as PendingWrite);
    const damaged = fate === "corrupt" ? this.#tailKey() : pending[torn]?.key;
    if (damaged !== undefined) this.#own(damaged).set(damaged, DAMAGED);
  }

  snapshot(): DiskSnapshot {
    this.#shared = true;
    const { pending, durable, armedUs, syncUs, mode } = this;
    return { files: this.#files, pending, durable, armedUs, syncUs, mode, lastKey: this.#lastKey };
  }

  #takeBack({ key, existed, before }: PendingWrite): void {
    if (existed) this.#own(key).set(key, before);
    else this.#own(key).delete(key);
  }

  /** The record that was written last among those that are there. */
  #tailKey(): string | undefined {
    if (this.#lastKey !== undefined && this.#files.has(this.#lastKey)) return this.#lastKey;
    return Array.from(this.#files.keys()).at(-1);
  }

  /** Returns the files for writing `key`, copying them first if a snapshot shares them. */
  #own(key: string): Map<string, Term> {
    if (key === this.#readKey) this.#readKey = undefined;
    if (this.#shared) {
      this.#files = new Map(this.#files);
      this.#shared = false;
    }
    return this.#files;
  }
}
