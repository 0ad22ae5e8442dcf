/**
 * Records the messages between a user's agents, for pages and exports. The record is written with `ctx.observe`, so it is
 * rewound with the run but is no part of the simulated state. Simulated code must never read it.
 *
 * A message is lost if it was sent, has not been delivered, and is nowhere in the cluster any longer.
 */

import {
  bodiesUnderWay,
  type Context,
  type Node,
  type ObservationLog,
  readObservations,
  type Term,
} from "#beam/kernel/index.ts";
import { sum } from "#beam/numeric/index.ts";
import type { WorldView } from "#beam/world/checkers/checker.ts";
import { readServerState } from "../../platform/readings/team.ts";
import type { AgentState } from "../agent-state.ts";
import { MEMBERS_MAX } from "../roster.ts";
import { messageSlot } from "./message-state.ts";
import { type Envelope, envelopeIn, indexOfAgent } from "./messages.ts";
import { ownTeamOf } from "./team.ts";

/** The recent messages are filed by the period in which they were sent. */
const PERIOD_US = 500_000;
const PERIODS_KEPT = 5;
const KEPT_FOR_AN_AGENT = 8;
/** How many of its first messages, and how many of its newest, each node keeps for the history. */
const HISTORY_KEPT = 60;

// A log files facts under numeric keys, and keeps its newest `keysKept` keys. With `reduce`, a key holds one summary instead of a list.
const TOTALS: ObservationLog = {
  name: "agent_message_totals",
  keysKept: 2,
  reduce: (total) => Number(total ?? 0) + 1,
};
const [SENT_KEY, DELIVERED_KEY] = [0, 1];
const SENT: ObservationLog = { name: "agent_messages_sent", keysKept: PERIODS_KEPT };
const DELIVERED: ObservationLog = { name: "agent_messages_delivered", keysKept: PERIODS_KEPT };
const BY_AGENT: ObservationLog = {
  name: "agent_messages_by_agent",
  keysKept: MEMBERS_MAX,
  reduce: (newest, fact, atUs) => [...((newest ?? []) as Term[]).slice(1 - KEPT_FOR_AN_AGENT), [atUs, fact]],
};

/** An envelope, and the time at which this node sent or delivered it. */
type Timed = readonly [atUs: number, envelope: Envelope];

/**
 * The newest messages, however old they are, so that a protocol of 50 ms can be read a minute later. Deliveries are kept in the
 * order of sending too. If a message is among the newest of the whole team, its delivery is therefore still here.
 */
const HISTORY: ObservationLog = {
  name: "agent_message_history",
  keysKept: 2,
  reduce(summary, fact, atUs) {
    const [kept, envelope] = [(summary ?? []) as readonly Timed[], fact as Envelope];
    const place = kept.findLastIndex(([, other]) => compareSending(other, envelope) <= 0) + 1;
    const all = kept.toSpliced(place, 0, [atUs, envelope]);
    if (all.length > HISTORY_KEPT) all.shift();
    return all;
  },
};
const FIRST_SENT: ObservationLog = {
  name: "agent_first_messages",
  keysKept: 1,
  reduce(summary, envelope, sentUs) {
    const kept = (summary ?? []) as readonly Term[];
    return kept.length < HISTORY_KEPT ? [...kept, { ...(envelope as Envelope), sentUs }] : kept;
  },
};

function compareSending(a: Envelope, b: Envelope): number {
  if (a.sentUs !== b.sentUs) return a.sentUs - b.sentUs;
  if (a.from !== b.from) return (a.from ?? "") < (b.from ?? "") ? -1 : 1;
  return (a.stamp?.[1] ?? 0) - (b.stamp?.[1] ?? 0);
}

export interface MessageCounts {
  readonly sent: number;
  readonly delivered: number;
  /** In the network, or waiting for its recipient. */
  readonly underWay: number;
  readonly lost: number;
}

export interface AgentMessage {
  /** Unique among the messages of agents. */
  readonly id: string;
  /** Null if the sender is no agent. */
  readonly from: string | null;
  readonly to: string;
  readonly body: Term;
  readonly sentUs: number;
  /** The sender's node. During a partition an agent can run on both sides, and the node says which copy is meant. */
  readonly fromNode: number;
  /** The recipient's node; null unless the message was delivered. */
  readonly toNode: number | null;
  readonly state: "under_way" | "delivered" | "lost";
}

/** Its times are those of the run's events. An envelope has the time of its sender's clock, which may differ. */
interface PastMessage extends AgentMessage {
  /** Null unless the message was delivered. */
  readonly receivedUs: number | null;
}

/** A message that an agent has sent or received. */
export interface AgentExchange extends Pick<Envelope, "from" | "to" | "body"> {
  readonly atUs: number;
  readonly isSent: boolean;
}

type Cluster = Pick<WorldView, "nodes" | "network">;

export function recordSent(ctx: Context, envelope: Envelope): void {
  ctx.observe(TOTALS, SENT_KEY, null);
  ctx.observe(HISTORY, SENT_KEY, envelope);
  ctx.observe(FIRST_SENT, 0, envelope);
  ctx.observe(SENT, Math.floor(envelope.sentUs / PERIOD_US), envelope);
  if (envelope.from !== null) ctx.observe(BY_AGENT, indexOfAgent(envelope.from), [true, envelope]);
}

export function recordDelivered(ctx: Context, envelope: Envelope): void {
  ctx.observe(TOTALS, DELIVERED_KEY, null);
  ctx.observe(HISTORY, DELIVERED_KEY, envelope);
  ctx.observe(DELIVERED, Math.floor(envelope.sentUs / PERIOD_US), envelope);
  ctx.observe(BY_AGENT, indexOfAgent(envelope.to), [false, envelope]);
}

/** A stamp is the sender's incarnation and sequence number, so it is unique among that sender's messages. */
function idOf({ from, stamp, to, sentUs }: Envelope): string {
  return `${from}/${stamp?.join(".") ?? sentUs}/${to}`;
}

/** The ids of the messages that can still arrive: in the network or a mailbox, in a link's buffer, or with their sender. */
function idsUnderWay({ nodes, network }: Cluster): ReadonlySet<string> {
  const buffered = nodes.flatMap((from) =>
    nodes.flatMap((to) => (from === to ? [] : (network?.peek(from.index, to.index).held ?? []))),
  );
  const bodies = [...nodes.flatMap(bodiesUnderWay), ...buffered.map(({ signal }) => signal.body)];
  return new Set([...bodies.flatMap((body) => envelopeIn(body) ?? []), ...nodes.flatMap(heldOn)].map(idOf));
}

/** The messages that a node's agents hold back, because they do not know yet where the recipient runs. */
function heldOn(node: Node): readonly Envelope[] {
  // A slot is the part of an agent's state that one feature owns: here, the user's team.
  const slot = messageSlot(ownTeamOf(node)?.feature ?? "");
  return [...node.names.keys()].flatMap((name) => {
    const agent = /^agent_\d+$/.test(name) ? readServerState<AgentState>(node, name) : undefined;
    return (agent && slot.live(agent)?.held) ?? [];
  });
}

function totalOf(nodes: readonly Node[], key: number): number {
  return sum(readObservations<number>(nodes, TOTALS, key));
}

export function countSentMessages(nodes: readonly Node[]): number {
  return totalOf(nodes, SENT_KEY);
}

/** A number that grows whenever a message is sent or delivered. It is cheap enough to read after every event. */
export function countMessageEvents(nodes: readonly Node[]): number {
  return totalOf(nodes, SENT_KEY) + totalOf(nodes, DELIVERED_KEY);
}

export function readMessageCounts(cluster: Cluster): MessageCounts {
  const [sent, delivered] = [totalOf(cluster.nodes, SENT_KEY), totalOf(cluster.nodes, DELIVERED_KEY)];
  // The duplicate of a delivered message may still be in the network.
  const underWay = Math.max(0, Math.min(idsUnderWay(cluster).size, sent - delivered));
  return { sent, delivered, underWay, lost: Math.max(0, sent - delivered - underWay) };
}

/** The messages that were sent in the last `spanUs`, oldest first. The log keeps at least two seconds. */
export function readRecentMessages(cluster: Cluster, nowUs: number, spanUs: number): readonly AgentMessage[] {
  const first = Math.floor((nowUs - spanUs) / PERIOD_US);
  const periods = Array.from({ length: Math.floor(nowUs / PERIOD_US) - first + 1 }, (_, at) => first + at);
  const readLog = (log: ObservationLog): readonly (readonly [Envelope, number])[] =>
    cluster.nodes.flatMap((node) =>
      periods
        .flatMap((period) => readObservations<Envelope>([node], log, period))
        .map((envelope) => [envelope, node.index] as const),
    );
  const deliveredOn = new Map(readLog(DELIVERED).map(([envelope, node]) => [idOf(envelope), node]));
  const underWay = idsUnderWay(cluster);
  return readLog(SENT)
    .filter(([{ sentUs }]) => sentUs >= nowUs - spanUs)
    .map(([envelope, fromNode]): AgentMessage => {
      const { from, to, body, sentUs } = envelope;
      const id = idOf(envelope);
      const toNode = deliveredOn.get(id) ?? null;
      const state = toNode !== null ? "delivered" : underWay.has(id) ? "under_way" : "lost";
      return { id, from, to, body, sentUs, fromNode, toNode, state };
    })
    .sort((a, b) => a.sentUs - b.sentUs);
}

/** The last few messages that an agent has sent and received on these nodes, oldest first. */
export function readExchanges(nodes: readonly Node[], agent: string): readonly AgentExchange[] {
  type Entry = readonly [atUs: number, fact: readonly [isSent: boolean, envelope: Envelope]];
  return readObservations<readonly Entry[]>(nodes, BY_AGENT, indexOfAgent(agent))
    .flat()
    .map(([atUs, [isSent, { from, to, body }]]) => ({ atUs, isSent, from, to, body }))
    .sort((a, b) => a.atUs - b.atUs)
    .slice(-KEPT_FOR_AN_AGENT);
}

/** The team's newest messages without a gap, oldest first: all of them, or at least {@link HISTORY_KEPT}. */
export function readMessageHistory(cluster: Cluster): readonly PastMessage[] {
  const keptOn = (node: Node, key: number): readonly Timed[] =>
    readObservations<readonly Timed[]>([node], HISTORY, key).flat();
  const read = (key: number) =>
    cluster.nodes.flatMap((node) =>
      keptOn(node, key).map(([atUs, envelope]) => ({ atUs, envelope, node: node.index })),
    );
  // A node with a full list has dropped what came before that list's first entry.
  const horizon = cluster.nodes
    .flatMap((node) => [keptOn(node, SENT_KEY), keptOn(node, DELIVERED_KEY)])
    .flatMap((kept) => (kept.length === HISTORY_KEPT && kept[0] ? [kept[0][1]] : []))
    .sort(compareSending)
    .at(-1);
  const deliveries = new Map(read(DELIVERED_KEY).map((one) => [idOf(one.envelope), one]));
  const underWay = idsUnderWay(cluster);
  return read(SENT_KEY)
    .filter(({ envelope }) => horizon === undefined || compareSending(envelope, horizon) >= 0)
    .sort((a, b) => compareSending(a.envelope, b.envelope))
    .sort((a, b) => a.atUs - b.atUs)
    .map(({ atUs: sentUs, envelope, node: fromNode }): PastMessage => {
      const { from, to, body } = envelope;
      const id = idOf(envelope);
      const { node: toNode = null, atUs: receivedUs = null } = deliveries.get(id) ?? {};
      const state = toNode !== null ? "delivered" : underWay.has(id) ? "under_way" : "lost";
      return { id, from, to, body, sentUs, fromNode, toNode, receivedUs, state };
    });
}

/** The first messages that each node has sent, oldest first. */
export function readFirstMessages(nodes: readonly Node[]): readonly Envelope[] {
  return readObservations<readonly Envelope[]>(nodes, FIRST_SENT, 0).flat().sort(compareSending);
}
