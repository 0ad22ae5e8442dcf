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

import { assert } from "#beam/base/index.ts";
import { isPresent, memberOf } from "./member.ts";
import type { Swim, SwimEffects, SwimInput, SwimMessage } from "./swim-state.ts";
import { drawSome, hear, othersPresent, send, settle, type Turn, worsenHealth } from "./swim-turn.ts";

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

// SWIM probing: the direct ping, indirect pings, and suspicion on failure.
//
// With Lifeguard's local health, a member slows down when its probes fail without even a nack, or when it is suspected itself. An
// unhealthy member then suspects fewer healthy ones.

function slowed({ next }: Turn, us: number): number {
  return us * (1 + next.localHealth);
}

/** Starts a period with a ping to the next member of the round. */
function beginProbe(turn: Turn): void {
  const { next, nowUs } = turn;
  next.periodEndUs = nowUs + slowed(turn, next.config.periodUs);
  const present = othersPresent(turn);
  let round = next.round.filter((node) => present.some((member) => member.node === node));
  if (round.length === 0)
    round = drawSome(turn, present, present.length)
      .map(({ node }) => node)
      .slice();
  const [node, ...rest] = round;
  next.round = rest;
  next.probe = null;
  if (node === undefined) return;
  next.sequence++;
  const askUs = nowUs + slowed(turn, next.config.pingTimeoutUs);
  next.probe = { node, sequence: next.sequence, askUs, asked: 0, nacks: 0, isAcked: false };
  send(turn, node, { kind: "ping", sequence: next.sequence });
}

/** Requests indirect pings when the direct ping times out. */
function tendProbe(turn: Turn): void {
  const { next, nowUs } = turn;
  const { probe } = next;
  if (probe === null || probe.askUs > nowUs) return;
  const others = othersPresent(turn, probe.node).filter(({ status }) => status === "alive");
  const helpers = probe.isAcked ? [] : drawSome(turn, others, next.config.relays);
  next.probe = { ...probe, askUs: Number.POSITIVE_INFINITY, asked: helpers.length };
  for (const { node } of helpers)
    send(turn, node, { kind: "ping_request", sequence: probe.sequence, target: probe.node });
}

/** Ends a protocol period. The target is suspected if it has not answered. */
function endProbe(turn: Turn): void {
  const { probe, members } = turn.next;
  if (probe === null || probe.isAcked) return;
  const missing = probe.asked - probe.nacks;
  worsenHealth(turn, probe.asked === 0 ? 1 : Math.max(0, missing));
  const target = memberOf(members, probe.node);
  if (target?.status === "alive") settle(turn, { ...target, status: "suspect" });
}

/** Pings a target for another member. */
function onPingRequest(turn: Turn, message: SwimMessage & { readonly kind: "ping_request" }): void {
  const { next, nowUs } = turn;
  const { from, sequence: theirSequence, target } = message;
  next.sequence++;
  const { pingTimeoutUs, periodUs } = next.config;
  const [nackUs, untilUs] = [nowUs + pingTimeoutUs, nowUs + periodUs];
  const relay = { requester: from, theirSequence, target, sequence: next.sequence, nackUs, untilUs };
  next.relays = [...next.relays, relay];
  send(turn, target, { kind: "ping", sequence: next.sequence });
}

/** Sends a nack to requesters whose target has not answered yet, and drops old requests. */
function tendRelays(turn: Turn): void {
  const { next, nowUs } = turn;
  for (const { requester, theirSequence, nackUs } of next.relays)
    if (nackUs <= nowUs) send(turn, requester, { kind: "nack", sequence: theirSequence });
  const left = next.relays.filter(({ untilUs }) => untilUs > nowUs);
  next.relays = left.map((relay) =>
    relay.nackUs <= nowUs ? { ...relay, nackUs: Number.POSITIVE_INFINITY } : relay,
  );
}

/** Handles an ack: for this member's probe, direct or indirect, or for a probe made on behalf of another. */
function onAck(turn: Turn, message: SwimMessage & { readonly kind: "ack" }): void {
  const { next } = turn;
  const { sequence, of, from } = message;
  const { probe } = next;
  if (probe !== null && probe.sequence === sequence && probe.node === of && !probe.isAcked) {
    next.probe = { ...probe, isAcked: true, askUs: Number.POSITIVE_INFINITY };
    next.localHealth = Math.max(0, next.localHealth - 1);
    if (next.config.defects.includes("swim_raises_foreign_incarnation")) clearForeign(turn, of);
  }
  const relay = next.relays.find((one) => one.sequence === sequence && one.target === from);
  if (relay === undefined) return;
  next.relays = next.relays.filter((one) => one !== relay);
  send(turn, relay.requester, { kind: "ack", sequence: relay.theirSequence, of });
}

function onNack({ next }: Turn, sequence: number): void {
  const { probe } = next;
  if (probe?.sequence === sequence) next.probe = { ...probe, nacks: probe.nacks + 1 };
}

/** Seeded bug: the prober clears a suspect that answers by raising its incarnation, which only the suspect may do. */
function clearForeign(turn: Turn, node: number): void {
  const member = memberOf(turn.next.members, node);
  if (member === undefined || !isPresent(member) || member.status === "alive") return;
  hear(turn, { node, status: "alive", incarnation: member.incarnation + 1 });
}
