/**
 * Messages between agents by name. A sender looks the recipient up in its node's copy of the Raft log, and sends once.
 *
 * Invariant: an agent takes the messages of one sender at most once and in order, as between two Erlang processes. A message
 * that the network has duplicated, or that a later one has overtaken, is dropped.
 */

import { memoizeByName, memoizeByObject } from "#beam/base/index.ts";
import { type Context, isTagged, type Term } from "#beam/kernel/index.ts";
import { localView } from "../../coordination/index.ts";
import { agentOf, type VariablesState } from "../../variables/index.ts";
import { agentName } from "../roster.ts";
import { desiredStatus } from "../roster-server.ts";

const TAG = "$agent_message";

/** The delay of a message within one node. It is about that of the network, so that results do not depend on which agents share a node. */
const LOCAL_DELAY_US = 10_000;

/** Orders the messages of one sender, also across its restarts. */
export type Stamp = readonly [incarnation: number, sequence: number];

export type Envelope = {
  /** The sending agent; null if the sender is not an agent. Such a message has no stamp and no feature. */
  readonly from: string | null;
  readonly stamp: Stamp | null;
  /** The id of the feature whose behaviour sent the message. The same behaviour receives it in the recipient. */
  readonly feature: string | null;
  readonly to: string;
  readonly body: Term;
  readonly sentUs: number;
};

export function envelopeIn(message: Term): Envelope | undefined {
  return isTagged(message, TAG) ? (message[1] as Envelope) : undefined;
}

/**
 * Sends a message. Returns false if it must wait, because this node does not know yet where the recipient runs. A message to an
 * agent that was stopped before it joined is dropped.
 */
export function sendEnvelope(ctx: Context, envelope: Envelope): boolean {
  const node = agentOf(localView(ctx), envelope.to)?.node;
  if (node === undefined) return isDismissed(ctx, envelope.to);
  if (node === ctx.node) ctx.sendAfter(LOCAL_DELAY_US, envelope.to, [TAG, envelope]);
  else ctx.send({ name: envelope.to, node }, [TAG, envelope]);
  return true;
}

export function isLater([incarnation, sequence]: Stamp, newest: Stamp | undefined): boolean {
  return newest === undefined || (incarnation === newest[0] ? sequence > newest[1] : incarnation > newest[0]);
}

const joinedIn = memoizeByObject((agents: VariablesState["agents"]) => {
  const records = Object.values(agents);
  return {
    size: Math.max(0, ...records.map(({ agent }) => indexOfAgent(agent) + 1)),
    down: records.filter(({ isUp }) => !isUp).map(({ agent }) => agent),
  };
});

export function indexOfAgent(name: string): number {
  return Number(name.slice("agent_".length)) - 1;
}

/** The names of the first `teamSize` agents and of those that have joined since. An agent that is down stays, and a retired one does not. */
export function teamNames(ctx: Context, teamSize: number): readonly string[] {
  const { size, down } = joinedIn(localView(ctx).agents);
  const retired = down.filter((name) => desiredStatus(ctx, name) === "retired");
  return namesWithout([Math.max(size, teamSize), ...retired].join());
}

/** From a size and the retired agents, with commas between. Each callback of each agent asks, and all get the same list. */
const namesWithout = memoizeByName((key): readonly string[] => {
  const [size, ...retired] = key.split(",");
  const names = Array.from({ length: Number(size) }, (_, index) => agentName(index));
  return Object.freeze(names.filter((name) => !retired.includes(name)));
});

const peersAmong = memoizeByObject((names: readonly string[]) =>
  memoizeByName((own): readonly string[] => Object.freeze(names.filter((name) => name !== own))),
);

/** The team without this agent. */
export function listPeers(ctx: Context, teamSize: number, agent: string): readonly string[] {
  return peersAmong(teamNames(ctx, teamSize))(agent);
}

/** Whether this node knows where each agent of the team runs. An agent that a user stopped before it joined is not waited for. */
export function hasTeamJoined(ctx: Context, teamSize: number): boolean {
  const view = localView(ctx);
  return teamNames(ctx, teamSize).every(
    (name) => agentOf(view, name) !== undefined || isDismissed(ctx, name),
  );
}

function isDismissed(ctx: Context, name: string): boolean {
  const desired = desiredStatus(ctx, name);
  return desired === "stopped" || desired === "retired";
}

/** Whether an agent of this name exists. That includes one that has retired, or that was added and has not joined yet. */
export function isOnRoster(ctx: Context, name: Term): boolean {
  return typeof name === "string" && desiredStatus(ctx, name) !== undefined;
}
