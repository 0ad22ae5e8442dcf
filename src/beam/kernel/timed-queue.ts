/**
 * The interface of a node's timed queue, in canonical order: (time, class, source node, per-source sequence).
 *
 * The key does not depend on which worker produced an entry, so order never depends on insertion time. Nodes use
 * `timing-wheel.ts`; one test suite covers both it and a simple reference implementation.
 *
 * Invariants
 * - Keys are unique: a source never reuses a sequence number.
 * - Times are whole µs and never earlier than the last `pop`.
 * - `peekTime` and `entries` never advance time; only `pop` and `cancel` remove entries.
 */

/** Entry classes in canonical order. Arrivals take part in this order but have their own queue (`inbound.ts`). */
export const TIMED_CLASS = { arrival: 0, timer: 1, finish: 2 } as const;

/** Names an entry from its insertion until it is popped or cancelled; afterwards it may name another one. */
export type TimedHandle = number;

/** An entry as plain data. `order` is class·2¹⁶ + source node. */
export interface TimedEntry<T> {
  readonly handle: TimedHandle;
  readonly timeUs: number;
  readonly order: number;
  readonly seq: number;
  readonly item: T;
}

export interface TimedQueue<T> {
  readonly size: number;
  /** Key of the entry popped last. */
  readonly poppedTimeUs: number;
  readonly poppedSeq: number;
  /** Handle of the entry popped last, which is no longer valid. */
  readonly poppedHandle: TimedHandle;
  insert(timeUs: number, order: number, seq: number, item: T): TimedHandle;
  /** The item behind a handle, or undefined when there is none (any more). */
  itemAt(handle: TimedHandle): T | undefined;
  /** Time of a living entry. */
  timeAt(handle: TimedHandle): number;
  /** Removes an entry; harmless when it is gone. */
  cancel(handle: TimedHandle): void;
  /** Time of the earliest entry; Infinity when there is none. */
  peekTime(): number;
  /** Takes the earliest entry. */
  pop(): T | undefined;
  /** All entries in order. */
  entries(): TimedEntry<T>[];
  clear(): void;
  /** The free handles, which a copy needs in order to give later entries the same handles. */
  spareHandles(): TimedHandle[];
  /** Replaces the content by what `entries` and `spareHandles` gave; nothing is due before `nowUs`. */
  load(entries: readonly TimedEntry<T>[], spareHandles: readonly TimedHandle[], nowUs: number): void;
}

export function timedOrder(timedClass: number, sourceNode: number): number {
  return timedClass * 0x1_0000 + sourceNode;
}

/** Canonical order, for sorting. */
export function compareTimed(
  a: { readonly timeUs: number; readonly order: number; readonly seq: number },
  b: { readonly timeUs: number; readonly order: number; readonly seq: number },
): number {
  return a.timeUs - b.timeUs || a.order - b.order || a.seq - b.seq;
}
