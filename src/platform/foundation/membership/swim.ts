/**
 * SWIM as a pure step function (Das, Gupta, Motivala, "SWIM: Scalable Weakly-consistent Infection-style Process Group Membership
 * Protocol", 2002).
 *
 * Each period one member is pinged, in a shuffled round-robin order. Without a reply, `relays` others ping it; without one by the
 * end of the period it is suspected, and declared dead unless it refutes in time. Updates are piggybacked a bounded number of
 * times.
 *
 * Beyond the paper, the full list is periodically exchanged with one other member, even a dead one. That is how partitions heal,
 * since nobody pings the dead, and how new members join.
 */

import { assert } from "../../../engine/base/index.ts";
import { isPresent, memberOf } from "./member.ts";
import { beginProbe, endProbe, onAck, onNack, onPingRequest, tendProbe, tendRelays } from "./probe.ts";
import type { Swim, SwimEffects, SwimInput, SwimMessage } from "./swim-state.ts";
import { drawSome, hear, othersPresent, send, settle, type Turn } from "./swim-turn.ts";

/** Time and randomness are passed in. Each call of `draw` returns a uniform 32-bit number. */
export type SwimMoment = { readonly nowUs: number; readonly draw: () => number };

/**
 * One step of the protocol. Members are never removed, so the list is bounded by the cluster's size. Unlike in Lifeguard,
 * confirmations do not shorten a suspicion's timeout.
 */
export function swimStep(
  before: Swim,
  input: SwimInput,
  { nowUs, draw }: SwimMoment,
): { readonly swim: Swim; readonly effects: SwimEffects } {
  const turn: Turn = { next: { ...before }, nowUs, draw, messages: [], changes: [] };
  take(turn, input);
  assert(turn.next.incarnation >= before.incarnation, "an incarnation never falls");
  return { swim: turn.next, effects: { messages: turn.messages, changes: turn.changes } };
}

function take(turn: Turn, input: SwimInput): void {
  if (input.kind === "leave") leave(turn);
  else if (input.kind === "message") receive(turn, input.message);
  else if (hasLeft(turn)) turn.next.periodEndUs = Number.POSITIVE_INFINITY;
  else tick(turn);
}

function hasLeft({ next }: Turn): boolean {
  return memberOf(next.members, next.config.node)?.status === "left";
}

function tick(turn: Turn): void {
  const { next, nowUs } = turn;
  for (const { node, incarnation, suspectUntilUs } of next.members)
    if (suspectUntilUs <= nowUs) settle(turn, { node, status: "dead", incarnation });
  tendRelays(turn);
  tendProbe(turn);
  if (next.periodEndUs > nowUs) return;
  endProbe(turn);
  sync(turn);
  beginProbe(turn);
}

/** Periodically sends the full list to one member. While no other member is known, sends it to all seeds in every period. */
function sync(turn: Turn): void {
  const { next } = turn;
  const { config, members } = next;
  const others = members.filter(({ node, status }) => node !== config.node && status !== "left");
  if (!others.some(isPresent)) {
    for (const seed of config.seeds)
      if (seed !== config.node) send(turn, seed, { kind: "sync", isReply: false });
  }
  next.periodsToSync = next.periodsToSync <= 0 ? config.syncPeriods - 1 : next.periodsToSync - 1;
  if (next.periodsToSync > 0) return;
  const isStrict = config.defects.includes("swim_gives_up_the_dead");
  for (const { node } of drawSome(turn, isStrict ? others.filter(isPresent) : others, 1))
    send(turn, node, { kind: "sync", isReply: false });
}

function receive(turn: Turn, message: SwimMessage): void {
  for (const saying of message.sayings) hear(turn, saying);
  const { from } = message;
  switch (message.kind) {
    case "ping":
      send(turn, from, { kind: "ack", sequence: message.sequence, of: turn.next.config.node });
      break;
    case "ping_request":
      onPingRequest(turn, message);
      break;
    case "ack":
      onAck(turn, message);
      break;
    case "nack":
      onNack(turn, message.sequence);
      break;
    case "sync":
      if (!message.isReply) send(turn, from, { kind: "sync", isReply: true });
  }
}

/** Announces the departure to all members at once. From then on this member only replies. */
function leave(turn: Turn): void {
  const { next } = turn;
  if (hasLeft(turn)) return;
  settle(turn, { node: next.config.node, status: "left", incarnation: next.incarnation });
  for (const { node } of othersPresent(turn)) send(turn, node, { kind: "sync", isReply: true });
  next.probe = null;
  next.periodEndUs = Number.POSITIVE_INFINITY;
}
