/** One direction of a connection, as TCP makes it of a faulty link: signals arrive once and in order, however late. */

import { type Node, type RemoteSignal, SIGNAL } from "#beam/kernel/index.ts";
import { NET_TICK_US } from "#beam/world/connections.ts";
import type { World } from "#beam/world/world.ts";
import type { Pair } from "./state.ts";

/** Shortened, as the net tick is. */
const RETRANSMISSION_US = 20_000;

export const nodeAt = ({ nodes }: World, index: number): Node => nodes[index] as Node;

/** Whether two nodes would answer each other's ticks. */
export function canTalk(world: World, [a, b]: Pair): boolean {
  const [one, other] = [nodeAt(world, a), nodeAt(world, b)];
  return one.up && other.up && !one.paused && !other.paused && !world.network.isBlocked(a, b);
}

/** The link must not be blocked. Loss and tail latency hold a signal up for one net tick at most. */
export function sendReliably(world: World, [from, to]: Pair, signal: RemoteSignal): void {
  const { network, nowUs } = world;
  const link = network.link(from, to);
  // A link repeats and reorders only messages, so the delay is drawn for another kind of signal.
  const packet = { ...signal, kind: SIGNAL.link };
  const longestUs = NET_TICK_US + (link.impairment?.quality.delayUs ?? 0);
  let waitedUs = 0;
  let delayUs = network.draw(link, packet, nowUs);
  for (; delayUs === undefined && waitedUs < NET_TICK_US; waitedUs += RETRANSMISSION_US)
    delayUs = network.draw(link, packet, nowUs);
  if (delayUs === undefined) link.sent++;
  const totalUs = Math.min(longestUs, waitedUs + (delayUs ?? longestUs));
  const arriveUs = world.transport.forward(link, totalUs, false, signal);
  world.onSend?.(from, to, signal, arriveUs);
}

export function discard(world: World, [from, to]: Pair, signal: RemoteSignal): void {
  const link = world.network.link(from, to);
  link.sent++;
  link.lost++;
  world.transport.show(link, undefined, signal);
  world.onSend?.(from, to, signal, undefined);
}

/** Loses what is still under way. What has reached a paused node stays, as in its socket's buffer. */
export function discardInFlight(world: World, [from, to]: Pair): void {
  const link = world.network.link(from, to);
  if (link.lastArrivalUs < world.nowUs) return;
  const { inbound } = nodeAt(world, to);
  const kept = inbound.entries().filter(({ fromNode, timeUs }) => fromNode !== from || timeUs < world.nowUs);
  link.lost += inbound.size - kept.length;
  link.lastArrivalUs = world.nowUs;
  inbound.load(kept);
}
