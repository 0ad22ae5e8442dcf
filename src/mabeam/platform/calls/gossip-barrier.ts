/**
 * A barrier for the agents of one node, with `gossipBarrier=on`. They meet after each task and then all ask the same peer for
 * its models, so Comms sends one request across the network instead of one for each agent.
 *
 * The count is a row of a public table, which an agent updates in one step. The last to arrive sends the release event, so
 * nobody waits inside a handler. An agent that arrives a second time opens the barrier, so a straggler delays gossip by one
 * task at most.
 */

import { type Blocking, type Context, isTagged, type RemoteName, type Term } from "#beam/kernel/index.ts";
import { defineServer, namedServer, started } from "#beam/otp/index.ts";
import { traceBegin, traceEnd } from "#foundation/call-trace/index.ts";
import { listAgents } from "../../agents/core/index.ts";
import type { ClusterExtension } from "../features/feature.ts";
import type { PlatformParameters } from "../setup/parameters.ts";
import { CALL_BUGS } from "./bugs.ts";
import { hotCall, type Operation } from "./hot-call.ts";

/** Name of the module, of the process and of its table. */
const GOSSIP_BARRIER = "gossip_barrier";
const WAITING = "waiting";

type Peer = Pick<RemoteName, "name" | "node">;

/** `peer` is the one that the agent would ask by itself. */
type Arrival = { readonly agent: string; readonly peer: Peer };

const ARRIVE: Operation<Arrival, void> = {
  id: "barrier_counter",
  isOneWay: true,
  run(ctx, arrival) {
    // While its owner restarts there is no table, and each agent goes alone.
    if (!ctx.tableExists(GOSSIP_BARRIER)) return release(ctx, [arrival]);
    const before = (ctx.tableGet(GOSSIP_BARRIER, WAITING) ?? []) as readonly Arrival[];
    const others = before.filter(({ agent }) => agent !== arrival.agent);
    const arrivals = [...others, arrival];
    const parties = listAgents(ctx).filter(({ status }) => status === "running").length;
    const isOpen = arrivals.length >= parties || others.length < before.length;
    ctx.tablePut(GOSSIP_BARRIER, WAITING, isOpen ? [] : arrivals);
    if (isOpen) release(ctx, arrivals);
  },
};

/** The first peer on another node is everybody's. Without one there is nothing to save, and each keeps its own. */
function release(ctx: Context, arrivals: readonly Arrival[]): void {
  const shared = arrivals.find(({ peer }) => peer.node !== ctx.node)?.peer;
  for (const { agent, peer } of ctx.hasDefect(CALL_BUGS.releasesOnlyLast) ? arrivals.slice(-1) : arrivals)
    ctx.send({ name: agent, node: ctx.node }, [GOSSIP_BARRIER, shared ?? peer]);
}

export function hasGossipBarrier(ctx: Context): boolean {
  return ctx.code.get(GOSSIP_BARRIER) !== undefined;
}

export function* arriveAtBarrier(ctx: Context, arrival: Arrival): Blocking<void> {
  traceBegin(ctx, ARRIVE.id, arrival.agent);
  yield* hotCall(ctx, ARRIVE, arrival);
}

/** The peer to ask if the message is the release event; undefined for any other. */
export function takeRelease(ctx: Context, agent: string, message: Term): RemoteName | undefined {
  if (!isTagged(message, GOSSIP_BARRIER)) return undefined;
  traceEnd(ctx, ARRIVE.id, agent);
  return message[1] as Peer;
}

const barrierModule = defineServer<null>(GOSSIP_BARRIER, {
  init(ctx) {
    ctx.tableNew(GOSSIP_BARRIER, { access: "public" });
    return started(null);
  },
});

export function withGossipBarrier(parameters: PlatformParameters, added: ClusterExtension): ClusterExtension {
  if (parameters.gossipBarrier !== "on") return added;
  return {
    ...added,
    modules: [...(added.modules ?? []), barrierModule],
    children: (node) => [...(added.children?.(node) ?? []), namedServer(GOSSIP_BARRIER)],
    services: [...(added.services ?? []), { name: GOSSIP_BARRIER, dependsOn: [] }],
    operations: [...(added.operations ?? []), ARRIVE],
  };
}
