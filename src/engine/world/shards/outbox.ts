/**
 * The signals that a shard sent to other nodes in one round, held until it is known which of them arrive.
 *
 * A link samples delay and loss when a signal is sent. Whether the receiver was up at that instant may be known only at the
 * end of the round, because nodes in other shards can halt by themselves. Signals are therefore settled optimistically, as
 * if none had halted, then rolled back and settled again if one did.
 *
 * Invariants
 * - Signals are settled in each node's send order, which alone determines arrival times and sequence numbers.
 * - `takeBack` restores links and sequence numbers exactly to their state before `settle`.
 */

import { assert } from "../../base/index.ts";
import type { RemoteSignal } from "../../kernel/index.ts";
import type { Stuck } from "../link-impairment.ts";
import type { Link, Network } from "../network.ts";

/** A node that stopped by itself. */
export interface Down {
  readonly atUs: number;
  readonly node: number;
  /** Its order among the events of that instant: the node's index, or -1 if an input stopped it. */
  readonly order: number;
}

/** Sorts halted nodes in the order in which an unsharded world would have stopped them. */
export function compareDowns(a: Down, b: Down): number {
  return a.atUs - b.atUs || a.order - b.order || a.node - b.node;
}

/** A signal that will arrive. */
export interface Letter {
  readonly to: number;
  readonly arriveUs: number;
  readonly from: number;
  readonly seq: number;
  readonly signal: RemoteSignal;
}

interface Sent extends Stuck {
  readonly sentUs: number;
  readonly link: Link;
}

export class Outbox {
  readonly #network: Network;
  readonly #sent: Sent[] = [];
  /** `lastArrivalUs` of the link before each settled signal; -1 for one that was lost. */
  readonly #before: number[] = [];
  /** The last sequence number of each sending node. */
  readonly #crossSeq: number[];

  constructor(network: Network, nodes: number) {
    this.#network = network;
    this.#crossSeq = new Array<number>(nodes).fill(0);
  }

  /** `isUp`: whether the receiving node was up when the round began. */
  send(link: Link, sentUs: number, isUp: boolean, signal: RemoteSignal): void {
    const delayUs = this.#network.draw(link, signal, sentUs);
    if (delayUs === undefined) return;
    const { copyUs, isFree } = this.#network;
    this.#put(link, sentUs, isUp, { delayUs, isFree, signal });
    if (copyUs >= 0) this.#put(link, sentUs, isUp, { delayUs: copyUs, isFree: true, signal });
  }

  /** Queues a signal whose delay has already been sampled. */
  post(link: Link, sentUs: number, isUp: boolean, { delayUs, isFree, signal }: Stuck): void {
    if (isUp) this.#sent.push({ sentUs, link, delayUs, isFree, signal });
    else link.lost++;
  }

  #put(link: Link, sentUs: number, isUp: boolean, stuck: Stuck): void {
    if (link.clog === undefined) this.post(link, sentUs, isUp, stuck);
    else this.#network.hold(link, stuck);
  }

  /** Decides which signals arrive, given the halted nodes, and passes each one to `post`. */
  settle(downs: readonly Down[], post: (letter: Letter) => void): void {
    assert(this.#before.length === 0, "signals are settled once, or taken back first");
    for (const { sentUs, link, delayUs, isFree, signal } of this.#sent) {
      if (downs.length > 0 && isLate(downs, sentUs, link)) {
        link.lost++;
        this.#before.push(-1);
        continue;
      }
      this.#before.push(link.lastArrivalUs);
      const { from, to } = link;
      const aloneUs = sentUs + delayUs;
      const arriveUs = isFree ? aloneUs : this.#network.arrive(link, aloneUs);
      const seq = (this.#crossSeq[from] as number) + 1;
      this.#crossSeq[from] = seq;
      post({ to, arriveUs, from, seq, signal });
    }
  }

  takeBack(): void {
    for (let i = this.#before.length - 1; i >= 0; i--) {
      const { link } = this.#sent[i] as Sent;
      const before = this.#before[i] as number;
      if (before < 0) link.lost--;
      else {
        link.lastArrivalUs = before;
        this.#crossSeq[link.from] = (this.#crossSeq[link.from] as number) - 1;
      }
    }
    this.#before.length = 0;
  }

  /** Empties the outbox at the end of a round. */
  clear(): void {
    this.#sent.length = 0;
    this.#before.length = 0;
  }
}

/** Whether the receiver had stopped when the signal was sent. */
function isLate(downs: readonly Down[], sentUs: number, { from, to }: Link): boolean {
  return downs.some(
    ({ atUs, node, order }) => node === to && (sentUs > atUs || (sentUs === atUs && from > order)),
  );
}
