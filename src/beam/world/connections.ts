/**
 * Detection of lost and restored connections between nodes, in a world without a `Distribution`.
 *
 * A node notices a cut after `NET_TICK_US` of silence (Erlang's net tick, shortened so that it can be watched). It notices a
 * crash sooner, because the peer's host closes the connection. Only the receiver notices a cut of one direction, so that a
 * protocol can be shown on an asymmetric link, unless the scenario has `closesBothEnds`.
 *
 * On a link that `retransmits`, a cut holds signals back. They arrive when it heals, or are lost with the connection.
 *
 * Invariant: a node gets a peer's signals only while it is connected to that peer, and none that were sent before it lost an
 * earlier connection. Signals that are sent during a handshake arrive when it ends.
 */

import { crashNode, dropSignalsFrom, type Node, setConnected } from "../kernel/index.ts";
import type { LinkState } from "./link-state.ts";
import type { Link } from "./network.ts";
import type { World } from "./world.ts";

type Connected = Pick<
  World,
  | "nodes"
  | "network"
  | "controls"
  | "nowUs"
  | "outages"
  | "distribution"
  | "refresh"
  | "scenario"
  | "transport"
>;

/** The start or end of a node's downtime or of a link cut. */
export interface Outage {
  readonly atUs: number;
  readonly node: number;
  /** The other end of the link, which has the higher index; null for the node itself. */
  readonly peer: number | null;
  readonly isOver: boolean;
  /** The input that caused it; 0 if the node stopped by itself. */
  readonly inputSeq: number;
}

export const NET_TICK_US = 1_000_000;
export const CRASH_NOTICE_US = 50_000;
export const CONNECT_US = 20_000;

/** Seeded bugs: no peer notices a crash; only one end of a connection notices that it is lost. */
const CRASH_UNHEARD = "crash_unheard";
const UNHEARD = "disconnect_heard_by_one";

/** Stops a node; its peers notice a little later. `inputSeq` is 0 when the node stopped by itself. */
export function takeDown(world: Connected, node: Node, inputSeq: number): void {
  crashNode(node, inputSeq);
  world.outages.add({ atUs: world.nowUs, node: node.index, peer: null, isOver: false, inputSeq });
  if (world.distribution === undefined)
    for (const peer of othersThan(world, node)) scheduleCrashNotice(world, node.index, peer, inputSeq);
  else world.controls.schedule(world.nowUs + 1, { kind: "distribution", inputSeq });
}

/** What the crashed node `a` has sent either arrives before the notice of its crash, or is lost. */
function scheduleCrashNotice(world: Connected, a: number, peer: Node, inputSeq: number): void {
  const { network, nowUs } = world;
  const link = network.link(a, peer.index);
  const atUs = nowUs + CRASH_NOTICE_US;
  dropSignals(world, link, peer.connected.has(a) ? (link.opensAtUs ?? atUs) : nowUs);
  setHandshake(world, a, peer.index, undefined);
  const inbound = network.link(peer.index, a);
  inbound.hasSenderCrashed = false;
  if (inbound.model.retransmits) network.dropHeld(inbound);
  if (!peer.connected.has(a)) return;
  link.hasSenderCrashed = true;
  if (!peer.defects.has(CRASH_UNHEARD))
    world.controls.schedule(atUs, { kind: "disconnect", a, b: peer.index, inputSeq });
}

/** Loses what the link holds, and what would arrive at `fromUs` or later. */
function dropSignals(world: Connected, link: Link, fromUs: number): void {
  const receiver = world.nodes[link.to] as Node;
  world.network.dropHeld(link);
  dropSignalsFrom(receiver, link.from, fromUs);
  world.refresh(receiver);
}

/** Connects every pair of nodes at the start of a world. */
export function connectAll(world: Pick<Connected, "nodes">): void {
  for (const node of world.nodes) {
    for (const other of world.nodes) if (other !== node) node.connected.add(other.index);
  }
}

/** Whether a signal that is sent now belongs to a connection that its receiver has, or is about to get. */
export function isCarried({ nodes }: Pick<Connected, "nodes">, { from, to, opensAtUs }: Link): boolean {
  // A sender that is still connected during a handshake holds the earlier connection.
  if (opensAtUs !== undefined) return !(nodes[from] as Node).connected.has(to);
  return (nodes[to] as Node).connected.has(from);
}

/** Whether the link has been cut for so long that its receiver gives up the connection. */
export function hasTimedOut({ cut, cutAtUs }: LinkState, nowUs: number): boolean {
  return cut && nowUs >= cutAtUs + NET_TICK_US;
}

/** `b` loses its connection to `a`, unless the fault that this notice was scheduled for is over. */
export function noticeDisconnect(world: Connected, a: number, b: number, inputSeq: number): void {
  const { network, nowUs, scenario } = world;
  const link = network.link(a, b);
  const isSilent = hasTimedOut(link, nowUs);
  if (isSilent || link.hasSenderCrashed) disconnect(world, link, inputSeq);
  if (isSilent && scenario.closesBothEnds) disconnect(world, network.link(b, a), inputSeq);
}

function disconnect(world: Connected, link: Link, inputSeq: number): void {
  const { nowUs } = world;
  const receiver = world.nodes[link.to] as Node;
  link.hasSenderCrashed = false;
  if (!receiver.connected.has(link.from)) return;
  if (receiver.defects.has(UNHEARD) && link.to > link.from) return;
  if (link.opensAtUs === undefined) dropSignals(world, link, nowUs);
  else dropSignalsFrom(receiver, link.from, nowUs, link.opensAtUs);
  setConnected(receiver, link.from, false, { nowUs, inputSeq });
}

/** Ends the handshake between `a` and `b`, unless a crash has ended it already. */
export function noticeConnect(world: Connected, a: number, b: number, inputSeq: number): void {
  const { network, nodes, nowUs } = world;
  const links = [network.link(a, b), network.link(b, a)] as const;
  if (links[0].opensAtUs !== nowUs) return;
  setHandshake(world, a, b, undefined);
  for (const link of links) {
    const receiver = nodes[link.to] as Node;
    if (!network.isCut(a, b)) setConnected(receiver, link.from, true, { nowUs, inputSeq });
    else if (!receiver.connected.has(link.from)) dropSignals(world, link, nowUs);
  }
}

function setHandshake({ network }: Connected, a: number, b: number, opensAtUs: number | undefined): void {
  network.link(a, b).opensAtUs = opensAtUs;
  network.link(b, a).opensAtUs = opensAtUs;
}

function startHandshake(world: Connected, a: number, b: number, inputSeq: number): void {
  const atUs = world.nowUs + CONNECT_US;
  setHandshake(world, a, b, atUs);
  world.controls.schedule(atUs, { kind: "connect", a, b, inputSeq });
}

/** Schedules the other nodes' reconnection to a restarted node. */
export function scheduleConnects(world: Connected, node: Node, inputSeq: number): void {
  world.outages.add({ atUs: world.nowUs, node: node.index, peer: null, isOver: true, inputSeq });
  if (world.distribution !== undefined) return;
  for (const peer of othersThan(world, node)) {
    if (peer.connected.has(node.index)) scheduleRestartNotice(world, node.index, peer, inputSeq);
    if (peer.up) startHandshake(world, node.index, peer.index, inputSeq);
  }
}

/** A peer that has not noticed the crash of `a` yet does so after the last signal from before it, and before the handshake ends. */
function scheduleRestartNotice(world: Connected, a: number, peer: Node, inputSeq: number): void {
  dropSignals(world, world.network.link(a, peer.index), world.nowUs + CONNECT_US);
  const last = peer.inbound.entries().findLast(({ fromNode }) => fromNode === a);
  const atUs = Math.max(world.nowUs, (last?.timeUs ?? 0) + 1);
  world.controls.schedule(atUs, { kind: "disconnect", a, b: peer.index, inputSeq });
}

/** Cuts or heals one direction of a link. Its ends notice that later. */
export function setCut(
  world: Connected,
  [from, to]: readonly [from: number, to: number],
  cut: boolean,
  inputSeq: number,
): void {
  const { network, nowUs } = world;
  if (network.isCutOneWay(from, to) === cut) return;
  const wasCut = network.isCut(from, to);
  network.setCut(from, to, cut);
  const [a, b] = from < to ? [from, to] : [to, from];
  if (network.isCut(a, b) !== wasCut)
    world.outages.add({ atUs: nowUs, node: a, peer: b, isOver: !cut, inputSeq });
  if (world.distribution !== undefined) return;
  if (cut) {
    network.link(from, to).cutAtUs = nowUs;
    world.controls.schedule(nowUs + NET_TICK_US, { kind: "disconnect", a: from, b: to, inputSeq });
    return;
  }
  if (!network.isCut(a, b)) reconnect(world, a, b, inputSeq);
  world.transport.release(network.link(from, to));
}

/** Starts a handshake over a healed link, if one end at least has lost the connection. */
function reconnect(world: Connected, a: number, b: number, inputSeq: number): void {
  const { network, nodes } = world;
  const left = nodes[a] as Node;
  const right = nodes[b] as Node;
  if (!left.up || !right.up || network.link(a, b).opensAtUs !== undefined) return;
  if (left.connected.has(b) && right.connected.has(a)) return;
  disconnect(world, network.link(b, a), inputSeq);
  disconnect(world, network.link(a, b), inputSeq);
  startHandshake(world, a, b, inputSeq);
}

function othersThan({ nodes }: Connected, node: Node): readonly Node[] {
  return nodes.filter((other) => other !== node);
}
