/**
 * The signals of other nodes that are under way to this one, in canonical order: (time, source node, per-source sequence).
 *
 * A link keeps order, so a slow signal holds up those behind it, and they all arrive at once. Such a train has one place in
 * a binary heap: its other signals hang on the first one, and come and go without a comparison.
 *
 * Invariants
 * - What one source sends for one time is added in the order of its sequences.
 * - A train's signals have one time and one source, and no other signal belongs between them.
 */

import { keepSpecimen } from "../base/index.ts";
import type { RemoteSignal } from "./signal.ts";

/** A signal under way, as plain data. */
export interface Incoming {
  readonly timeUs: number;
  readonly fromNode: number;
  readonly seq: number;
  readonly signal: RemoteSignal;
}

class Wagon implements Incoming {
  readonly timeUs: number;
  readonly fromNode: number;
  readonly seq: number;
  readonly signal: RemoteSignal;
  next: Wagon | undefined = undefined;

  constructor(timeUs: number, fromNode: number, seq: number, signal: RemoteSignal) {
    this.timeUs = timeUs;
    this.fromNode = fromNode;
    this.seq = seq;
    this.signal = signal;
  }
}

keepSpecimen(new Wagon(0, 0, 0, undefined as never));

export class Inbound {
  size = 0;
  /** When the next one arrives, if there is one. Never Infinity, for which engines would give it a box. */
  nextUs = 0;
  /** The first wagon of each train. */
  private trains: Wagon[] = [];
  /** The newest signal, while it is under way. */
  private newest: Wagon | undefined = undefined;

  add(timeUs: number, fromNode: number, seq: number, signal: RemoteSignal): void {
    const { newest } = this;
    const wagon = new Wagon(timeUs, fromNode, seq, signal);
    this.newest = wagon;
    this.size++;
    if (newest !== undefined && newest.timeUs === timeUs && newest.fromNode === fromNode) newest.next = wagon;
    else this.addTrain(wagon);
  }

  /** Takes the signal that arrives next; there must be one. */
  take(): RemoteSignal {
    const { trains } = this;
    const first = trains[0] as Wagon;
    this.size--;
    if (first.next !== undefined) trains[0] = first.next;
    else this.dropTrain(first);
    return first.signal;
  }

  /** All that are under way, in order of arrival. */
  entries(): Incoming[] {
    const entries: Incoming[] = [];
    for (const train of this.trains.toSorted((a, b) => (isBefore(a, b) ? -1 : 1))) {
      for (let wagon: Wagon | undefined = train; wagon !== undefined; wagon = wagon.next) {
        const { timeUs, fromNode, seq, signal } = wagon;
        entries.push({ timeUs, fromNode, seq, signal });
      }
    }
    return entries;
  }

  /** Replaces the content by entries as `entries` gives them. */
  load(entries: readonly Incoming[]): void {
    this.size = 0;
    this.trains = [];
    this.newest = undefined;
    for (const { timeUs, fromNode, seq, signal } of entries) this.add(timeUs, fromNode, seq, signal);
  }

  private addTrain(train: Wagon): void {
    const { trains } = this;
    rise(trains, trains.push(train) - 1, train);
    this.nextUs = (trains[0] as Wagon).timeUs;
  }

  /** The first train has arrived with this wagon. */
  private dropTrain(end: Wagon): void {
    const { trains } = this;
    if (end === this.newest) this.newest = undefined;
    const last = trains.pop() as Wagon;
    if (trains.length === 0) return;
    rise(trains, sinkHole(trains), last);
    this.nextUs = (trains[0] as Wagon).timeUs;
  }
}

/** Moves a train up the heap from the hole `from` to its place. */
function rise(heap: Wagon[], from: number, train: Wagon): void {
  let at = from;
  for (; at > 0 && isBefore(train, heap[(at - 1) >> 1] as Wagon); at = (at - 1) >> 1)
    heap[at] = heap[(at - 1) >> 1] as Wagon;
  heap[at] = train;
}

/** Moves the hole at the top down to a leaf, and says where that is: one comparison a level (Floyd). */
function sinkHole(heap: Wagon[]): number {
  let at = 0;
  for (let below = 1; below < heap.length; below = 2 * at + 1) {
    if (below + 1 < heap.length && isBefore(heap[below + 1] as Wagon, heap[below] as Wagon)) below++;
    heap[at] = heap[below] as Wagon;
    at = below;
  }
  return at;
}

function isBefore(a: Wagon, b: Wagon): boolean {
  if (a.timeUs !== b.timeUs) return a.timeUs < b.timeUs;
  return a.fromNode === b.fromNode ? a.seq < b.seq : a.fromNode < b.fromNode;
}
