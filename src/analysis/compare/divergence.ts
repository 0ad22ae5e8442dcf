/**
 * Finds where two runs of one scenario diverge, by running both in short slices and comparing each node's events.
 *
 * *Content* is the first event that differs in anything, payload included. *Course* is the first that differs in time, kind,
 * process, peer or cause, which may be much later.
 *
 * Invariants
 * - The result does not depend on slicing: both runs complete each slice, so nothing earlier can be found later.
 * - Among simultaneous events the lower node index comes first, as in the world's order.
 */

import { Pid, Ref, type Term, type TraceRecord } from "#beam/kernel/index.ts";
import type { World } from "#beam/world/world.ts";
import type { Run } from "../run/run.ts";

/** The first event that differs. One of the two is missing where it happens in one run only. */
export interface Divergence {
  readonly atUs: number;
  readonly node: number;
  readonly a: TraceRecord | undefined;
  readonly b: TraceRecord | undefined;
  /** Number of events before it, which are the same in both runs. */
  readonly common: number;
}

type Sameness = (a: TraceRecord, b: TraceRecord) => boolean;

/** Virtual time per slice while the runs are still identical. */
const STRETCH_US = 20_000;
/** After they diverge, slices only keep the runs in step and can be longer. */
const STRETCH_APART_US = 500_000;
/** Events between two comparisons: far fewer than a trace keeps. */
const EVENTS_BETWEEN = 512;

export class Lockstep {
  readonly a: Run;
  readonly b: Run;
  /** Both runs have been executed and compared up to this time. */
  atUs = 0;
  readonly #content = new FirstDifference(sameContent);
  readonly #course = new FirstDifference(sameCourse);

  /** Both runs must be at their start. Invariant violations do not stop them. */
  constructor(a: Run, b: Run) {
    this.a = a;
    this.b = b;
    a.goOn();
    b.goOn();
  }

  get content(): Divergence | undefined {
    return this.#content.found;
  }

  get course(): Divergence | undefined {
    return this.#course.found;
  }

  /** Runs both towards `goalUs`, for at least `events` events unless it is reached. Returns the number handled in both. */
  advance(goalUs: number, events: number): number {
    let count = 0;
    while (count < events && this.atUs < goalUs) {
      const stretchUs = this.course === undefined ? STRETCH_US : STRETCH_APART_US;
      const endUs = Math.min(goalUs, (Math.floor(this.atUs / stretchUs) + 1) * stretchUs);
      count += this.#advanceBoth(endUs, events - count);
      if (!isPast(this.a.world, endUs) || !isPast(this.b.world, endUs)) continue;
      this.#content.settle(this.a.world, this.b.world);
      this.#course.settle(this.a.world, this.b.world);
      this.atUs = endUs;
    }
    return count;
  }

  #advanceBoth(endUs: number, eventsMax: number): number {
    const events = this.course === undefined ? EVENTS_BETWEEN : Math.max(1, eventsMax);
    let count = 0;
    for (const run of [this.a, this.b]) {
      count += run.advance(endUs, events);
      if (run.world.nowUs >= endUs) run.finishInstant();
    }
    this.#content.compare(this.a.world, this.b.world);
    this.#course.compare(this.a.world, this.b.world);
    return count;
  }
}

function isPast(world: World, us: number): boolean {
  return world.nowUs >= us && world.nextTimeUs() > us;
}

/** A pair of records at the same place of a node's trace. */
interface Pair {
  readonly a: TraceRecord | undefined;
  readonly b: TraceRecord | undefined;
}

function timeOf(record: TraceRecord | undefined): number {
  return record?.timeUs ?? Number.POSITIVE_INFINITY;
}

/** Keeps only the records at `atUs`: the later of two events is not yet part of the difference. */
function pairAt({ a, b }: Pair, atUs: number): Pair {
  return { a: timeOf(a) === atUs ? a : undefined, b: timeOf(b) === atUs ? b : undefined };
}

/** Searches for the first difference under one equality predicate. */
class FirstDifference {
  found: Divergence | undefined = undefined;
  readonly #same: Sameness;
  /** Per node, the length of the prefix that both traces share. */
  readonly #matched: number[] = [];
  /** Per node, the first pair that differs. */
  readonly #pairs: (Pair | undefined)[] = [];

  constructor(same: Sameness) {
    this.#same = same;
  }

  /** Compares the records that both worlds have produced so far. */
  compare(a: World, b: World): void {
    if (this.found !== undefined) return;
    for (const node of a.nodes) {
      const { index } = node;
      if (this.#pairs[index] !== undefined) continue;
      const other = (b.nodes[index] as typeof node).trace;
      const end = Math.min(node.trace.seq, other.seq);
      let seq = this.#matched[index] ?? 0;
      while (seq < end) {
        const pair = { a: node.trace.read(seq + 1), b: other.read(seq + 1) };
        if (pair.a !== undefined && pair.b !== undefined && !this.#same(pair.a, pair.b)) {
          this.#pairs[index] = pair;
          break;
        }
        seq++;
      }
      this.#matched[index] = seq;
    }
  }

  /** Called when both worlds have completed the same instant, so a record that only one has is a difference too. */
  settle(a: World, b: World): void {
    if (this.found !== undefined) return;
    let first: (Pair & { readonly atUs: number; readonly node: number }) | undefined;
    for (const { index, trace } of a.nodes) {
      const matched = this.#matched[index] ?? 0;
      const other = (b.nodes[index] as (typeof b.nodes)[number]).trace;
      const pair = this.#pairs[index] ?? { a: trace.read(matched + 1), b: other.read(matched + 1) };
      const atUs = Math.min(timeOf(pair.a), timeOf(pair.b));
      if (atUs < (first?.atUs ?? Number.POSITIVE_INFINITY))
        first = { ...pairAt(pair, atUs), atUs, node: index };
    }
    if (first !== undefined) this.found = { ...first, common: this.#countBefore(a, first) };
  }

  #countBefore(world: World, first: { readonly atUs: number; readonly node: number }): number {
    let count = 0;
    for (const { index, trace } of world.nodes) {
      let seq = this.#matched[index] ?? 0;
      const isLater = (timeUs: number): boolean =>
        timeUs > first.atUs || (timeUs === first.atUs && index > first.node);
      while (seq > 0 && isLater(trace.read(seq)?.timeUs ?? 0)) seq--;
      count += seq;
    }
    return count;
  }
}

// Compares events of two worlds. Pids and references are per-world objects, so they are compared by value.

/** Same time, kind, process, peer and cause. */
function sameCourse(a: TraceRecord, b: TraceRecord): boolean {
  return (
    a.timeUs === b.timeUs &&
    a.kind === b.kind &&
    a.actor === b.actor &&
    a.peerNode === b.peerNode &&
    a.peer === b.peer &&
    a.cause?.node === b.cause?.node &&
    a.cause?.seq === b.cause?.seq
  );
}

/** Same course and same payload. */
function sameContent(a: TraceRecord, b: TraceRecord): boolean {
  return sameCourse(a, b) && sameTermAcross(a.payload, b.payload);
}

function sameTermAcross(a: Term, b: Term): boolean {
  if (Object.is(a, b)) return true;
  if (typeof a !== "object" || typeof b !== "object" || a === null || b === null) return false;
  if (a instanceof Pid || b instanceof Pid)
    return a instanceof Pid && b instanceof Pid && a.node === b.node && a.serial === b.serial;
  if (a instanceof Ref || b instanceof Ref)
    return a instanceof Ref && b instanceof Ref && a.node === b.node && a.serial === b.serial;
  if (ArrayBuffer.isView(a) || ArrayBuffer.isView(b)) return sameFields(a, b);
  if (Array.isArray(a) || Array.isArray(b))
    return Array.isArray(a) && Array.isArray(b) && a.length === b.length && sameItems(a, b);
  const left = Object.entries(a as { readonly [key: string]: Term });
  const right = b as { readonly [key: string]: Term };
  if (left.length !== Object.keys(right).length) return false;
  return left.every(([key, item]) => Object.hasOwn(right, key) && sameTermAcross(item, right[key]));
}

function sameItems(a: readonly Term[], b: readonly Term[]): boolean {
  return a.every((item, i) => sameTermAcross(item, b[i]));
}

function sameFields(a: object, b: object): boolean {
  if (!ArrayBuffer.isView(a) || !ArrayBuffer.isView(b) || a.constructor !== b.constructor) return false;
  const [left, right] = [a as Float64Array, b as Float64Array];
  return left.length === right.length && left.every((value, i) => Object.is(value, right[i]));
}
