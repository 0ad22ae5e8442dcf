/**
 * Where features that deploy the platform meet features that serve requests. A deployment says where outside clients run,
 * and which nodes may get traffic. A service says when a node is ready, and what to finish before it stops.
 */

import type { Blocking, Context, Module, Node } from "#beam/kernel/index.ts";
import { type ChildSpec, defineSupervisor } from "#beam/otp/index.ts";
import { defineHook } from "#foundation/hooks/index.ts";

type Where = Pick<Context, "code">;

export interface Geography {
  /** An extra node, whose supervisor starts `outsideClientsOn`. */
  readonly clientNode: number;
  roundTripUs(from: number, to: number): number;
  readonly longestRoundTripUs: number;
}

export const GEOGRAPHY = defineHook<Geography>("geography");

/** Starts and stops the platform's nodes, and sends `[ENDPOINTS, nodes]` to each outside client, again and again. */
export interface Orchestrator {
  /** An extra node, whose supervisor starts `outsideClientsOn`. */
  readonly node: number;
  /** Called by an action that takes these nodes' machines away, or gives them back. */
  onOutage(
    nodes: readonly Node[],
    outage: { readonly nodes: readonly number[]; readonly isOver: boolean },
  ): void;
}

export const ORCHESTRATOR = defineHook<Orchestrator>("orchestrator");

/** Tag of the list of nodes that are ready for traffic. */
export const ENDPOINTS = "endpoints";

/** Processes that send requests to the cluster. They run on the `outsideNode`. */
export interface OutsideClient {
  readonly children: readonly ChildSpec[];
  /** The registered process that gets the endpoints. */
  readonly balancer: string;
  /** For observers: the valid requests that have failed so far. */
  readFailed(nodes: readonly Node[]): number;
  readonly isOfOwnService?: true;
}

export const OUTSIDE_CLIENTS = defineHook<OutsideClient>("outside_clients");

/** Whether the clients of a user's service run outside the cluster. */
export function hasOwnOutsideClients(where: Where): boolean {
  return OUTSIDE_CLIENTS.valuesIn(where).some(({ isOfOwnService }) => isOfOwnService);
}

/** Nodes that never get requests from outside, such as devices on a battery. */
export const NODES_WITHOUT_TRAFFIC = defineHook<number>("nodes_without_traffic");

/** A node gets traffic only while all of them pass. They run on that node. */
export const READINESS_CHECKS = defineHook<(ctx: Context) => boolean>("readiness_checks");

/** Run in turn before a node is shut down on purpose. Each returns within `timeoutUs`. */
export const PRE_STOP = defineHook<(ctx: Context, timeoutUs: number) => Blocking<void>>("pre_stop");

/** The node that the platform has added for them, if no feature hosts them. */
export const ADDED_OUTSIDE_NODE = defineHook<number>("added_outside_node");

/** Undefined if the run has no node for outside clients. */
export function outsideNode(where: Where): number | undefined {
  return (
    GEOGRAPHY.valuesIn(where)[0]?.clientNode ??
    ORCHESTRATOR.valuesIn(where)[0]?.node ??
    ADDED_OUTSIDE_NODE.valuesIn(where)[0]
  );
}

/** None, unless this is the `outsideNode`. */
export function outsideClientsOn(ctx: Context): readonly ChildSpec[] {
  return outsideNode(ctx) === ctx.node
    ? OUTSIDE_CLIENTS.valuesIn(ctx).flatMap(({ children }) => children)
    : [];
}

/** The supervisor of the `ADDED_OUTSIDE_NODE`. */
export const outsideSupervisor: Module = defineSupervisor("outside_clients_sup", (ctx) => [
  "ok",
  [{ intensity: 10, period: 5 }, outsideClientsOn(ctx)],
]);
