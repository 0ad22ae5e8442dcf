/**
 * Erlang's connections: made on demand, kept through short faults, and lost after a net tick of silence. It also does the
 * part of `:global` that completes the mesh and prevents overlapping partitions.
 *
 * Invariants
 * - Of the signals sent over one connection, a prefix arrives, once and in order.
 * - A node hears of a connection before its first signal, and of its loss after its last.
 * - Two nodes connect again only when both have heard of the loss.
 */

import { createPrng, type Lanes } from "#beam/base/index.ts";
import type { Node, RemoteSignal } from "#beam/kernel/index.ts";
import { CONNECT_US, connectAll, NET_TICK_US } from "#beam/world/connections.ts";
import type { Distribution } from "#beam/world/distribution.ts";
import { isDeadLink } from "#beam/world/link-state.ts";
import type { World } from "#beam/world/world.ts";
import {
  announceDown,
  announceUnreachable,
  announceUp,
  answer,
  connectsOnDemand,
  cookiesMatch,
  endsRelation,
  hasName,
  isBrokenLink,
  isPassive,
  joinsMesh,
  preventsOverlap,
  refuseMonitor,
  requestIn,
} from "./net-kernel.ts";
import {
  bothWays,
  type Closing,
  type ClusterOptions,
  type ClusterState,
  type Connection,
  copyState,
  directedKey,
  emptyState,
  type Handshake,
  type Loss,
  mixState,
  type Pair,
  pairKey,
} from "./state.ts";
import { canTalk, discard, discardInFlight, nodeAt, sendReliably } from "./stream.ts";

/** A handshake takes one to two times as long, in whole milliseconds. */
const HANDSHAKE_MS = 5;
/** How long a handshake waits for a silent node: `net_setuptime`, shortened as the net tick is. */
const SETUP_US = NET_TICK_US;
/** From the loss of one connection until `:global` has dropped the others. */
const OVERLAP_NOTICE_US = 4_000;
/** How often discovery looks whether two cookies match by now. */
const COOKIE_POLL_US = 100_000;

// Stands in for a library such as libcluster: it finds the nodes that should connect, at the start and after faults.

/** With `join=seeded`, a node stays alone for up to this long after each boot. */
const ALONE_MAX_US = 1_000_000;

function allPairs({ nodes }: World): Pair[] {
  return nodes.flatMap((a) => nodes.slice(a.index + 1).map((b): Pair => [a.index, b.index]));
}

/** Gives each node that has booted since the last call its time to join. */
function noteBoots({ nodes, seed, nowUs }: World, state: ClusterState, { join }: ClusterOptions): void {
  for (const { index, incarnation } of nodes) {
    if (state.joins[index]?.[0] === incarnation) continue;
    const aloneUs =
      join === "seeded" ? createPrng(seed, index, "join", incarnation).nextBelow(ALONE_MAX_US) : 0;
    state.joins[index] = [incarnation, nowUs + aloneUs];
    for (const other of nodes) state.separated.delete(pairKey([index, other.index]));
  }
}

/** It leaves out two nodes that reach different others, because `:global` would only disconnect them again. */
function missingPairs(world: World, state: ClusterState, options: ClusterOptions): Pair[] {
  if (options.join === "manual") return [];
  const hasJoined = (index: number): boolean => (state.joins[index]?.[1] ?? 0) <= world.nowUs;
  const reaches = (a: number, b: number): boolean => a === b || canTalk(world, [a, b]);
  const wouldOverlap = ([a, b]: Pair): boolean =>
    world.nodes.some(({ index }) => reaches(a, index) !== reaches(b, index));
  return allPairs(world).filter(
    (pair) =>
      !state.connections.has(pairKey(pair)) &&
      !state.separated.has(pairKey(pair)) &&
      pair.every(hasJoined) &&
      canTalk(world, pair) &&
      !(options.preventsOverlap && wouldOverlap(pair)),
  );
}

export class ErlangDistribution implements Distribution {
  private readonly world: World;
  private readonly options: ClusterOptions;
  private state = emptyState();

  constructor(world: World, options: ClusterOptions) {
    this.world = world;
    this.options = options;
  }

  get changedUs(): number {
    return this.state.changedUs;
  }

  get isSettled(): boolean {
    return this.state.wakeUs === null;
  }

  start(): void {
    for (const node of this.world.nodes) this.world.bootNode(node, 0);
    if (this.options.join === "connected") {
      connectAll(this.world);
      for (const pair of allPairs(this.world)) this.addConnection(pair);
    }
    this.update(0);
  }

  transmit(from: number, to: number, signal: RemoteSignal): void {
    const ends: Pair = [from, to];
    if (!this.node(from).connected.has(to)) {
      this.sendUnconnected(ends, signal);
      return;
    }
    const connection = this.state.connections.get(pairKey(ends));
    if (connection === undefined) this.state.losses.get(directedKey(ends))?.queue.push(signal);
    else this.send(connection, signal);
  }

  update(inputSeq: number): void {
    const { state, world } = this;
    if (state.wakeUs !== null && state.wakeUs <= world.nowUs) state.wakeUs = null;
    for (const connection of state.connections.values()) this.monitorTicks(connection, inputSeq);
    for (const connection of state.connections.values()) {
      const { closing, queue } = connection;
      if (closing !== null && closing.atUs <= world.nowUs) this.close(connection, closing);
      else for (const signal of queue.splice(0)) this.send(connection, signal);
      if (closing !== null) this.wakeAt(closing.atUs);
    }
    for (const loss of state.losses.values()) this.deliverLoss(loss);
    for (const handshake of state.handshakes.values()) this.advance(handshake);
    this.discover(inputSeq);
  }

  mix(lanes: Lanes): void {
    mixState(lanes, this.state);
  }

  snapshot(): ClusterState {
    return copyState(this.state);
  }

  restore(snapshot: unknown): void {
    this.state = copyState(snapshot as ClusterState);
  }

  private node(index: number): Node {
    return nodeAt(this.world, index);
  }

  /** Only the earliest time is kept, so each update asks again for all that is still to come. */
  private wakeAt(atUs: number): void {
    const { state, world } = this;
    if (atUs <= world.nowUs || (state.wakeUs !== null && state.wakeUs <= atUs)) return;
    state.wakeUs = atUs;
    world.controls.schedule(atUs, { kind: "distribution", inputSeq: 0 });
  }

  /** A node that has stopped its distribution counts too. */
  private hasCrashedEnd({ ends, incarnations }: Connection): boolean {
    return ends.some((end, side) => {
      const node = this.node(end);
      return !node.up || !hasName(node) || node.incarnation !== incarnations[side];
    });
  }

  private send(connection: Connection, signal: RemoteSignal): void {
    const { world } = this;
    const [a, b] = connection.ends;
    const ends: Pair = signal.causeNode === a ? [a, b] : [b, a];
    const link = world.network.peek(...ends);
    const request = requestIn(signal);
    if (request === "connect") answer(this.node(ends[0]), signal, true);
    else if (request === "disconnect") {
      connection.queue.push(signal);
      // What the node has sent before still arrives.
      const atUs = Math.max(world.nowUs, link.lastArrivalUs) + 1;
      this.closeLater(connection, {
        atUs,
        cause: "disconnect",
        by: ends[0],
        isDeliberate: true,
        inputSeq: 0,
      });
    } else if (this.hasCrashedEnd(connection)) discard(world, ends, signal);
    else if (isDeadLink(link)) connection.queue.push(signal);
    else sendReliably(world, ends, signal);
  }

  private sendUnconnected(ends: Pair, signal: RemoteSignal): void {
    const node = this.node(ends[0]);
    const isObsolete = endsRelation(signal) && !this.state.handshakes.has(directedKey(ends));
    if (requestIn(signal) === "disconnect") answer(node, signal, false);
    else if (isObsolete || isBrokenLink(node, signal) || isPassive(node, signal)) {
      discard(this.world, ends, signal);
      refuseMonitor(node, signal);
    } else this.connect(ends, 0).queue.push(signal);
  }

  /** Starts or cancels the timeout. The host of a crashed node closes the socket, unless the link is blocked. */
  private monitorTicks(connection: Connection, inputSeq: number): void {
    const { world } = this;
    const closeIn = (us: number, cause: Closing["cause"]): void =>
      this.closeLater(connection, { atUs: world.nowUs + us, cause, by: null, isDeliberate: false, inputSeq });
    if (this.hasCrashedEnd(connection) && !world.network.isBlocked(...connection.ends))
      closeIn(this.options.crashNoticeUs, "crash");
    else if (!canTalk(world, connection.ends)) closeIn(NET_TICK_US, "timeout");
    else if (connection.closing?.cause === "timeout") connection.closing = null;
  }

  private closeLater(connection: Connection, closing: Closing): void {
    if (connection.closing !== null && connection.closing.atUs <= closing.atUs) return;
    connection.closing = closing;
    this.wakeAt(closing.atUs);
  }

  private close(connection: Connection, closing: Closing): void {
    const { state } = this;
    const { id, ends: pair } = connection;
    state.connections.delete(pairKey(pair));
    if (closing.isDeliberate) state.separated.add(pairKey(pair));
    for (const ends of bothWays(pair)) {
      discardInFlight(this.world, ends);
      const queue = connection.queue.filter(({ causeNode }) => causeNode === ends[0]);
      state.losses.set(directedKey(ends), { ends, id, closing, queue });
      if (closing.cause !== "overlap" && !this.hasCrashedEnd(connection)) this.preventOverlap(ends, closing);
    }
  }

  /** A node tells its peers that it has lost another, and each of them drops that one too. */
  private preventOverlap(
    [reporter, lost]: Pair,
    { isDeliberate, inputSeq }: Pick<Closing, "isDeliberate" | "inputSeq">,
  ): void {
    if (!this.options.preventsOverlap || !preventsOverlap(this.node(reporter))) return;
    const atUs = this.world.nowUs + OVERLAP_NOTICE_US;
    for (const peer of this.node(reporter).connected) {
      const connection = this.state.connections.get(pairKey([peer, lost]));
      if (
        connection !== undefined &&
        preventsOverlap(this.node(peer)) &&
        canTalk(this.world, [reporter, peer])
      )
        this.closeLater(connection, { atUs, cause: "overlap", by: lost, isDeliberate, inputSeq });
    }
  }

  /** A node that was paused first reads what had arrived. One that has crashed since hears nothing. */
  private deliverLoss(loss: Loss): void {
    const { ends, queue } = loss;
    const [node, peer] = [this.node(ends[0]), this.node(ends[1])];
    if (node.connected.has(peer.index)) {
      if (node.paused) return;
      if (node.inbound.size > 0 && node.inbound.nextUs < this.world.nowUs) {
        this.wakeAt(this.world.nowUs + 1);
        return;
      }
      announceDown(node, peer, loss);
      this.state.changedUs = this.world.nowUs;
    }
    this.state.losses.delete(directedKey(ends));
    this.abandon(ends, queue);
  }

  private abandon(ends: Pair, queue: readonly RemoteSignal[]): void {
    const node = this.node(ends[0]);
    for (const signal of queue) {
      if (requestIn(signal) === undefined) discard(this.world, ends, signal);
      else if (node.up) answer(node, signal, requestIn(signal) === "disconnect");
    }
  }

  /** Starts a handshake, unless one is under way. */
  private connect(ends: Pair, inputSeq: number, afterUs = 0): Handshake {
    const { handshakes } = this.state;
    const known = handshakes.get(directedKey(ends));
    if (known !== undefined) return known;
    const { seed, nowUs } = this.world;
    const extraMs = createPrng(seed, `handshake ${ends} ${nowUs}`).nextBelow(HANDSHAKE_MS + 1);
    const readyUs = nowUs + afterUs + 1000 * (HANDSHAKE_MS + extraMs);
    const handshake = { ends, readyUs, inputSeq, isForMesh: false, queue: [] };
    handshakes.set(directedKey(ends), handshake);
    this.wakeAt(readyUs);
    return handshake;
  }

  private advance(handshake: Handshake): void {
    const { state, world } = this;
    const { ends, readyUs, queue } = handshake;
    const [node, peer] = [this.node(ends[0]), this.node(ends[1])];
    const isClear =
      !state.connections.has(pairKey(ends)) &&
      bothWays(ends).every((way) => !state.losses.has(directedKey(way)));
    const isRefused = !peer.up && !world.network.isBlocked(...ends);
    const isOnDemand =
      !handshake.isForMesh && queue.length > 0 && queue.every((signal) => requestIn(signal) === undefined);
    if (!node.up) this.fail(handshake, false);
    else if (world.nowUs < readyUs) this.wakeAt(readyUs);
    else if (!hasName(node) || !hasName(peer) || (isOnDemand && !connectsOnDemand(node)))
      this.fail(handshake, true);
    else if (isClear && canTalk(world, ends)) {
      if (cookiesMatch(node, peer)) this.open(handshake);
      else this.fail(handshake, true);
    } else if (!node.paused && (isRefused || world.nowUs >= readyUs + SETUP_US)) this.fail(handshake, false);
    else this.wakeAt(readyUs + SETUP_US);
  }

  private fail({ ends, queue, isForMesh, inputSeq }: Handshake, isDeliberate: boolean): void {
    const [node, peer] = [this.node(ends[0]), this.node(ends[1])];
    this.state.handshakes.delete(directedKey(ends));
    if (node.up && queue[0] !== undefined) announceUnreachable(node, peer, queue[0]);
    this.abandon(ends, queue);
    if (isForMesh) this.preventOverlap(ends, { isDeliberate, inputSeq });
  }

  private addConnection(ends: Pair): Connection {
    const incarnations: Pair = [this.node(ends[0]).incarnation, this.node(ends[1]).incarnation];
    const connection = { id: ++this.state.lastId, ends, incarnations, closing: null, queue: [] };
    this.state.connections.set(pairKey(ends), connection);
    return connection;
  }

  private open({ ends: pair, inputSeq }: Handshake): void {
    const { state } = this;
    const connection = this.addConnection(pair);
    state.separated.delete(pairKey(pair));
    state.changedUs = this.world.nowUs;
    for (const ends of bothWays(pair)) {
      const [node, peer] = [this.node(ends[0]), this.node(ends[1])];
      announceUp(node, peer, connection.id, inputSeq);
      for (const signal of state.handshakes.get(directedKey(ends))?.queue ?? [])
        this.send(connection, signal);
      state.handshakes.delete(directedKey(ends));
      for (const other of peer.connected)
        if (
          other !== node.index &&
          !node.connected.has(other) &&
          [node, peer, this.node(other)].every(joinsMesh)
        )
          this.connect([node.index, other], inputSeq).isForMesh = true;
    }
  }

  private discover(inputSeq: number): void {
    const { world, state, options } = this;
    noteBoots(world, state, options);
    for (const [, atUs] of state.joins) this.wakeAt(atUs);
    for (const pair of missingPairs(world, state, options)) {
      if (cookiesMatch(this.node(pair[0]), this.node(pair[1]))) this.connect(pair, inputSeq, CONNECT_US);
      else this.wakeAt((Math.floor(world.nowUs / COOKIE_POLL_US) + 1) * COOKIE_POLL_US);
    }
  }
}
