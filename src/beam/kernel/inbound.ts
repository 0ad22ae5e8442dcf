/**
 * Signals in flight from other nodes to this one, in canonical order: (time, source node, per-source sequence).
 *
 * Network links are FIFO, so a slow signal delays those behind it and they all arrive together. Such a batch takes one
 * binary heap entry: the other signals are chained to the first and are added and removed without comparisons.
 *
 * Invariants
 * - Signals from one source for one time are added in sequence order.
 * - The signals of a batch share time and source, and no other signal sorts between them.
 */

import { retainShape } from "../base/index.ts";
import type { RemoteSignal } from "./signal.ts";

/** A signal under way, as plain data. */
export interface Incoming {
  readonly timeUs: number;
  readonly fromNode: number;
  readonly seq: number;
  readonly signal: RemoteSignal;
}

class InboundSignal implements Incoming {
  readonly timeUs: number;
  readonly fromNode: number;
  readonly seq: number;
  readonly signal: RemoteSignal;
  next: InboundSignal | undefined = undefined;

  constructor(timeUs: number, fromNode: number, seq: number, signal: RemoteSignal) {
    this.timeUs = timeUs;
    this.fromNode = fromNode;
    this.seq = seq;
    this.signal = signal;
  }
}

retainShape(new InboundSignal(0, 0, 0, undefined as never));

export class Inbound {
  size = 0;
  /** Arrival time of the next signal, if there is one. It is never Infinity, which engines would have to box. */
  nextUs = 0;
  /** The first signal of each batch. */
  private batches: InboundSignal[] = [];
  /** The newest signal, while it is under way. */
  private newest: InboundSignal | undefined = undefined;

  add(timeUs: number, fromNode: number, seq: number, signal: RemoteSignal): void {
    const { newest } = this;
    const entry = new InboundSignal(timeUs, fromNode, seq, signal);
    this.newest = entry;
    this.size++;
    if (newest !== undefined && newest.timeUs === timeUs && newest.fromNode === fromNode) newest.next = entry;
    else this.addBatch(entry);
  }

  /** Takes the signal that arrives next; there must be one. */
  take(): RemoteSignal {
    const { batches } = this;
    const first = batches[0] as InboundSignal;
    this.size--;
    if (first.next !== undefined) batches[0] = first.next;
    else this.dropBatch(first);
    return first.signal;
  }

  /** All that are under way, in order of arrival. */
  entries(): Incoming[] {
    const entries: Incoming[] = [];
    for (const batch of this.batches.toSorted((a, b) => (isBefore(a, b) ? -1 : 1))) {
      for (let entry: InboundSignal | undefined = batch; entry !== undefined; entry = entry.next) {
        const { timeUs, fromNode, seq, signal } = entry;
        entries.push({ timeUs, fromNode, seq, signal });
      }
    }
    return entries;
  }

  /** Replaces the content by entries as `entries` gives them. */
  load(entries: readonly Incoming[]): void {
    this.size = 0;
    this.batches = [];
    this.newest = undefined;
    for (const { timeUs, fromNode, seq, signal } of entries) this.add(timeUs, fromNode, seq, signal);
  }

  private addBatch(batch: InboundSignal): void {
    const { batches } = this;
    rise(batches, batches.push(batch) - 1, batch);
    this.nextUs = (batches[0] as InboundSignal).timeUs;
  }

  /** Removes the earliest batch, whose last signal is `end`. */
  private dropBatch(end: InboundSignal): void {
    const { batches } = this;
    if (end === this.newest) this.newest = undefined;
    const last = batches.pop() as InboundSignal;
    if (batches.length === 0) return;
    rise(batches, sinkHole(batches), last);
    this.nextUs = (batches[0] as InboundSignal).timeUs;
  }
}

/** Sifts a batch up the heap from the hole at `from`. */
function rise(heap: InboundSignal[], from: number, batch: InboundSignal): void {
  let at = from;
  for (; at > 0 && isBefore(batch, heap[(at - 1) >> 1] as InboundSignal); at = (at - 1) >> 1)
    heap[at] = heap[(at - 1) >> 1] as InboundSignal;
  heap[at] = batch;
}

/** Moves the hole at the top down to a leaf, and says where that is: one comparison a level (Floyd). */
function sinkHole(heap: InboundSignal[]): number {
  let at = 0;
  for (let below = 1; below < heap.length; below = 2 * at + 1) {
    if (below + 1 < heap.length && isBefore(heap[below + 1] as InboundSignal, heap[below] as InboundSignal))
      below++;
    heap[at] = heap[below] as InboundSignal;
    at = below;
  }
  return at;
}

function isBefore(a: InboundSignal, b: InboundSignal): boolean {
  if (a.timeUs !== b.timeUs) return a.timeUs < b.timeUs;
  return a.fromNode === b.fromNode ? a.seq < b.seq : a.fromNode < b.fromNode;
}
