/**
 * The network: one link for each ordered pair of nodes, with a latency distribution, a loss rate, and possibly a cut,
 * an impairment (`link-impairment.ts`) or a clog.
 *
 * Each link draws latencies from its own random stream and is FIFO, like a TCP connection. Links are independent.
 * Signals with priority (`link-bandwidth.ts`) are FIFO among themselves, and no other signal overtakes them.
 *
 * Invariants
 * - Every delay is at least 1 µs, so no signal crosses nodes within an instant.
 * - Conservation: sent + duplicated = delivered + lost + in flight; see `readTraffic`.
 * - Impairments draw from a separate stream, so they do not shift a link's later latencies.
 * - Links are created lazily, because a thousand nodes have a million. A missing link hashes like an unused one.
 */

import { assert, createPrng, type Lanes, mix, mixNumber, type Prng, resumePrng } from "../base/index.ts";
import type { RemoteSignal, SignalKind } from "../kernel/index.ts";
import { meanOf, sampleDurationUs } from "../numeric/index.ts";
import { islandsOf } from "./islands.ts";
import { enqueue, type Throughput } from "./link-bandwidth.ts";
import {
  type Clog,
  captureImpairment,
  drawImpairment,
  type Impairment,
  type ImpairmentSnapshot,
  type LinkQuality,
  mixDisturbance,
  restoreImpairment,
  type Stuck,
  startImpairment,
} from "./link-impairment.ts";
import { isDeadLink, type LinkBetween, type LinkModel, type LinkState, unusedLink } from "./link-state.ts";

export type { LinkModel };

export interface Link extends Throughput {
  readonly from: number;
  readonly to: number;
  model: LinkModel;
  cut: boolean;
  cutAtUs: number;
  /** When the handshake between its ends will be over; undefined if none is under way. See `connections.ts`. */
  opensAtUs: number | undefined;
  /** Whether the receiver has yet to notice a crash of the sender. */
  hasSenderCrashed: boolean;
  lastArrivalUs: number;
  lastPriorityArrivalUs: number;
  sent: number;
  lost: number;
  /** The number of duplicated signals. */
  duplicated: number;
  stream: Prng;
  impairment: Impairment | undefined;
  clog: Clog | undefined;
  /** The signals that wait while the link `isHolding`. The array is shared with snapshots. */
  held: readonly Stuck[];
}

/** Arrival time of a signal, or undefined when it is lost on the way. */
export type Passage = number | undefined;

type LinkSnapshot = Omit<Link, "stream" | "impairment"> & {
  readonly words: Int32Array;
  readonly impairment: ImpairmentSnapshot | undefined;
};

export interface NetworkSnapshot {
  readonly links: readonly LinkSnapshot[];
}

export class Network {
  private readonly size: number;
  private readonly seed: number;
  private readonly model: LinkModel;
  private readonly between: LinkBetween | undefined;
  /** By sending node, then by receiving node. */
  private rows: ((Link | undefined)[] | undefined)[];
  /** Extra results of the last `draw`: the duplicate's delay in µs (-1 for none), and whether the signal may overtake others. */
  copyUs = -1;
  isFree = false;

  constructor(size: number, seed: number, model: LinkModel, between?: LinkBetween) {
    assert(model.minUs >= 1, "a link needs a smallest delay of at least 1 µs");
    this.size = size;
    this.seed = seed;
    this.model = model;
    this.between = between;
    this.rows = new Array<undefined>(size).fill(undefined);
  }

  link(from: number, to: number): Link {
    return this.rows[from]?.[to] ?? this.open(from, to);
  }

  /** The state of a link for an observer, which must not create one. */
  peek(from: number, to: number): LinkState {
    return this.rows[from]?.[to] ?? unusedLink(this.modelOf(from, to));
  }

  /** Samples the delay in µs of a signal being sent; undefined if it is lost. */
  draw(link: Link, signal: RemoteSignal, nowUs: number, isDropped = link.cut): Passage {
    link.sent++;
    this.copyUs = -1;
    this.isFree = false;
    const { latencyUs, minUs, lossPpm, bytesPerSecond } = link.model;
    const delayUs = Math.max(sampleDurationUs(latencyUs, link.stream), minUs);
    const isLost = link.stream.nextChance(lossPpm);
    const queuedUs =
      bytesPerSecond === undefined || isDropped ? 0 : enqueue(link, bytesPerSecond, signal, nowUs);
    if (!isDropped && !isLost && queuedUs !== undefined)
      return this.weathered(link, delayUs + queuedUs, signal.kind);
    link.lost++;
    return undefined;
  }

  /** The delay after impairment. */
  private weathered(link: Link, delayUs: number, kind: SignalKind): Passage {
    if (link.impairment === undefined) return delayUs;
    const drawn = drawImpairment(link.impairment, kind);
    if (drawn === undefined) {
      link.lost++;
      return undefined;
    }
    this.isFree = drawn.isFree;
    if (drawn.copyUs >= 0) {
      this.copyUs = delayUs + drawn.copyUs;
      link.duplicated++;
    }
    return delayUs + drawn.extraUs;
  }

  /** Holds a signal in the link, or loses it if a clog is full. */
  hold(link: Link, stuck: Stuck): void {
    if (link.held.length >= (link.clog?.capacity ?? Infinity)) link.lost++;
    else link.held = [...link.held, stuck];
  }

  /** Loses the signals that a link holds. */
  dropHeld(link: Link): void {
    link.lost += link.held.length;
    link.held = [];
  }

  clog(from: number, to: number, capacity: number): void {
    this.link(from, to).clog = { capacity };
  }

  /** Impairs a link, or removes its impairment if `quality` is undefined. */
  setQuality(from: number, to: number, quality: LinkQuality | undefined): void {
    if (quality === undefined && this.rows[from]?.[to] === undefined) return;
    const link = this.link(from, to);
    link.impairment =
      quality === undefined ? undefined : startImpairment(quality, link.impairment, [this.seed, from, to]);
  }

  /** Restores the scenario's loss rate and removes the impairment on every link. */
  reset(): void {
    for (const link of this.opened()) {
      link.model = { ...link.model, lossPpm: this.model.lossPpm };
      link.impairment = undefined;
    }
  }

  /** The arrival time of a signal due at `timeUs`, delayed if necessary to keep the link FIFO. */
  arrive(link: Link, timeUs: number): number {
    link.lastArrivalUs = Math.max(timeUs, link.lastArrivalUs);
    return link.lastArrivalUs;
  }

  /** The same for a signal with priority. No signal that is sent later arrives before it. */
  arriveWithPriority(link: Link, timeUs: number): number {
    link.lastPriorityArrivalUs = Math.max(timeUs, link.lastPriorityArrivalUs);
    this.arrive(link, link.lastPriorityArrivalUs);
    return link.lastPriorityArrivalUs;
  }

  /** Signals held by clogged or cut links. */
  heldCount(): number {
    return this.opened().reduce((count, { held }) => count + held.length, 0);
  }

  /** The number of duplicated signals on all links. */
  duplicatedCount(): number {
    return this.opened().reduce((count, { duplicated }) => count + duplicated, 0);
  }

  /** Signals sent and lost on all links. */
  totals(): { readonly sent: number; readonly lost: number } {
    let sent = 0;
    let lost = 0;
    for (const link of this.opened()) {
      sent += link.sent;
      lost += link.lost;
    }
    return { sent, lost };
  }

  meanLatencyUs(from: number, to: number): number {
    return meanOf(this.link(from, to).model.latencyUs);
  }

  /** Affects one direction only, as `setCut` does. */
  setLoss(from: number, to: number, lossPpm: number): void {
    const link = this.link(from, to);
    link.model = { ...link.model, lossPpm };
  }

  setCut(from: number, to: number, cut: boolean): void {
    this.link(from, to).cut = cut;
  }

  isCutOneWay(from: number, to: number): boolean {
    return this.rows[from]?.[to]?.cut === true;
  }

  /** Whether at least one direction is cut, in which case no connection can be made. */
  isCut(a: number, b: number): boolean {
    return this.rows[a]?.[b]?.cut === true || this.rows[b]?.[a]?.cut === true;
  }

  /** Whether one direction at least is cut, is clogged or loses every signal. Only a cut ends the connection. */
  isBlocked(a: number, b: number): boolean {
    return isDeadLink(this.rows[a]?.[b]) || isDeadLink(this.rows[b]?.[a]);
  }

  /** For each node the smallest index it can reach through links that are not cut, among nodes that are up. */
  islands(isUp: (node: number) => boolean): number[] {
    return islandsOf(this.size, isUp, (a, b) => this.isCut(a, b));
  }

  snapshot(): NetworkSnapshot {
    return {
      links: this.opened().map(({ stream, impairment, ...rest }) => ({
        ...rest,
        words: stream.state(),
        impairment: captureImpairment(impairment),
      })),
    };
  }

  restore(snapshot: NetworkSnapshot): void {
    this.rows = new Array<undefined>(this.size).fill(undefined);
    for (const { words, impairment, ...rest } of snapshot.links) {
      this.put({ ...rest, stream: resumePrng(words.slice()), impairment: restoreImpairment(impairment) });
    }
  }

  mix(lanes: Lanes): void {
    for (let from = 0; from < this.size; from++) {
      const row = this.rows[from];
      for (let to = 0; to < this.size; to++) {
        const link = row?.[to];
        mix(lanes, (link?.cut === true ? 1 : 0) | ((link?.model ?? this.model).lossPpm << 1));
        mixNumber(lanes, link?.lastArrivalUs ?? 0);
        mixNumber(lanes, link?.sent ?? 0);
        mixNumber(lanes, link?.lost ?? 0);
        if (link !== undefined) mixDisturbance(lanes, link);
      }
    }
  }

  private modelOf(from: number, to: number): LinkModel {
    return this.between === undefined ? this.model : { ...this.model, ...this.between(from, to) };
  }

  private open(from: number, to: number): Link {
    const stream = createPrng(this.seed, from, "link", to);
    return this.put({
      from,
      to,
      model: this.modelOf(from, to),
      cut: false,
      cutAtUs: 0,
      opensAtUs: undefined,
      hasSenderCrashed: false,
      lastArrivalUs: 0,
      lastPriorityArrivalUs: 0,
      sent: 0,
      lost: 0,
      duplicated: 0,
      bytes: 0,
      busyUntilUs: 0,
      priorityBusyUntilUs: 0,
      stream,
      impairment: undefined,
      clog: undefined,
      held: [],
    });
  }

  private put(link: Link): Link {
    let row = this.rows[link.from];
    if (row === undefined) {
      row = new Array<undefined>(this.size).fill(undefined);
      this.rows[link.from] = row;
    }
    row[link.to] = link;
    return link;
  }

  /** The links made so far, by sending node, then by receiving node. */
  private opened(): Link[] {
    return this.rows.flatMap((row) => row?.filter((link) => link !== undefined) ?? []);
  }
}
