/**
 * Delivers signals between the nodes of a world, with the delay, loss or duplication that the network draws.
 *
 * Invariant: delivered signals are numbered per sending node, in the order of transmission.
 */

import type { RemoteSignal } from "../kernel/index.ts";
import { isCarried } from "./connections.ts";
import { hasPriority } from "./link-bandwidth.ts";
import { isHolding } from "./link-state.ts";
import type { Link, Passage } from "./network.ts";
import { isPowerCommand, schedulePower } from "./power.ts";
import type { World } from "./world.ts";

/** Seeded bug: signals to a node that is down are gone without being counted as lost. */
const UNCOUNTED = "network_loses_uncounted";

/** The parts of the world that the transport needs. */
type TransportHost = Pick<
  World,
  "nodes" | "network" | "flights" | "controls" | "nowUs" | "expect" | "onSend"
>;

export class LinkTransport {
  /** The last sequence number of each sending node. */
  crossSeq: number[];
  private readonly world: TransportHost;

  constructor(world: TransportHost, nodes: number) {
    this.world = world;
    this.crossSeq = new Array<number>(nodes).fill(0);
  }

  transmit(from: number, to: number, signal: RemoteSignal): void {
    const { network, nowUs } = this.world;
    if (isPowerCommand(signal)) {
      schedulePower(this.world.controls, nowUs, signal);
      return;
    }
    const link = network.link(from, to);
    const delayUs = network.draw(link, signal, nowUs, this.isDropped(link));
    if (delayUs === undefined || this.isRefused(link)) {
      if (delayUs !== undefined) link.lost += network.copyUs < 0 ? 1 : 2;
      this.show(link, undefined, signal);
      this.world.onSend?.(from, to, signal, undefined);
      return;
    }
    const { copyUs, isFree } = network;
    const arriveUs = this.put(link, delayUs, isFree, signal);
    this.world.onSend?.(from, to, signal, arriveUs);
    if (copyUs >= 0) this.put(link, copyUs, true, signal);
  }

  /** Clears the clog on a link and sends the signals that it held. */
  unclog(from: number, to: number): void {
    const link = this.world.network.link(from, to);
    link.clog = undefined;
    this.release(link);
  }

  /** Sends the signals that a link holds, unless a clog or a cut still stops them. */
  release(link: Link): void {
    if (isHolding(link)) return;
    const { held } = link;
    link.held = [];
    for (const { delayUs, isFree, signal } of held) {
      if (this.isRefused(link)) link.lost++;
      else this.forward(link, delayUs, isFree, signal);
    }
  }

  /** Whether the link drops what is sent now. One that retransmits keeps signals only for a connection to a running node. */
  private isDropped(link: Link): boolean {
    if (!link.model.retransmits) return link.cut;
    return isHolding(link) && !(this.world.nodes[link.to]?.up && isCarried(this.world, link));
  }

  /** Whether the receiver runs, but has no connection for what is sent now. `forward` counts the losses at a node that is down. */
  private isRefused(link: Link): boolean {
    return this.world.nodes[link.to]?.up === true && !isCarried(this.world, link);
  }

  private put(link: Link, delayUs: number, isFree: boolean, signal: RemoteSignal): Passage {
    if (!isHolding(link)) return this.forward(link, delayUs, isFree, signal);
    this.world.network.hold(link, { delayUs, isFree, signal });
    return undefined;
  }

  /** Puts a signal on its way with a delay that is already drawn. */
  forward(link: Link, delayUs: number, isFree: boolean, signal: RemoteSignal): Passage {
    const { nodes, network, nowUs } = this.world;
    const target = nodes[link.to];
    if (target?.up !== true) {
      if (target?.defects.has(UNCOUNTED) !== true) link.lost++;
      this.show(link, undefined, signal);
      return undefined;
    }
    let arriveUs = Math.max(nowUs + delayUs, link.opensAtUs ?? 0);
    if (!isFree)
      arriveUs = hasPriority(link.model, signal)
        ? network.arriveWithPriority(link, arriveUs)
        : network.arrive(link, arriveUs);
    this.show(link, arriveUs, signal);
    const seq = (this.crossSeq[link.from] as number) + 1;
    this.crossSeq[link.from] = seq;
    target.arrive(arriveUs, link.from, seq, signal);
    this.world.expect(target, arriveUs);
    return arriveUs;
  }

  /** Records a flight for the page. One without an arrival is lost. */
  show({ from, to }: Link, arriveUs: number | undefined, signal: RemoteSignal): void {
    const { flights, network, nowUs } = this.world;
    if (!flights.recording) return;
    const shownUs = arriveUs ?? nowUs + network.meanLatencyUs(from, to);
    flights.add({ from, to, sentUs: nowUs, arriveUs: shownUs, lost: arriveUs === undefined, signal });
  }
}
