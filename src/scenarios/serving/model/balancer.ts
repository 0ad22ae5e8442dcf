/**
 * The load balancer in front of the gateways, on the clients' node. It gives requests to the nearest endpoints in turn, whatever
 * their latency, and never retries one. Endpoints come from the orchestrator if the run has one, and otherwise from health checks.
 * Edge devices are never endpoints. A crash fails the requests that are under way to that node.
 *
 * Invariant: a node's drain is confirmed only when it is no endpoint and has answered all its requests.
 */

import { type Context, isTagged, type Module, type Pid, type Ref, type Term } from "#beam/kernel/index.ts";
import { defineServer, type From, noreply, replyTo, started } from "#beam/otp/index.ts";
import {
  connectedMembers,
  ENDPOINTS,
  GEOGRAPHY,
  NODES_WITHOUT_TRAFFIC,
  ORCHESTRATOR,
} from "#mabeam/platform/index.ts";
import { HANDLER_DEADLINE_US } from "./attempts.ts";
import { WINDOW_US } from "./gateway-counts.ts";
import { BALANCER, DRAIN_DOES_NOT_WAIT, GATEWAY } from "./names.ts";
import { countOutcome, REPORT_OUTCOMES, reportOutcomesByNode, startReporting } from "./node-outcomes.ts";
import { errorResponse } from "./protocol.ts";
import { BALANCER_ERRORS } from "./traffic.ts";

const TICK_US = 250_000;
/** Three health checks in a row went unanswered. */
const UNHEALTHY_AFTER_US = 3 * TICK_US;
const TIMEOUT_US = HANDLER_DEADLINE_US + WINDOW_US;

/** `exchange` is the number of a user's request. */
type Origin = { readonly client: Pid; readonly sentUs: number; readonly exchange: number | null };

/** A row of the balancer's table, under its id. A list in the state would be copied for every request. */
export type Pending = Origin & { readonly id: number; readonly node: number };

type Endpoint = { readonly node: number; readonly heardUs: number };

export type Balancer = {
  readonly nextId: number;
  /** No request with a lower id is pending. */
  readonly oldestId: number;
  readonly endpoints: readonly Endpoint[];
  /** The endpoints that get requests. */
  readonly nearest: readonly number[];
  /** A monitor stands for the connection to a gateway. */
  readonly connections: readonly { readonly node: number; readonly monitor: Ref }[];
  readonly draining: readonly { readonly node: number; readonly from: Term }[];
  /** The nodes whose drains were confirmed last. */
  readonly drained: readonly number[];
  /** Whether it has ever been connected to a node of the cluster. */
  readonly hasReachedCluster: boolean;
};

function refuse(ctx: Context, origin: Origin, cause: keyof typeof BALANCER_ERRORS, text?: string): void {
  const [{ client, sentUs, exchange }, [status, usual]] = [origin, BALANCER_ERRORS[cause]];
  ctx.send(client, ["ended", sentUs, cause]);
  if (exchange !== null) ctx.send(client, ["response", exchange, errorResponse(status, text ?? usual), []]);
}

function abandon(ctx: Context, request: Pending, cause: keyof typeof BALANCER_ERRORS): void {
  ctx.tableDelete(BALANCER, request.id);
  // A lost connection is the fault of the network or of a crash, and no value of a setting.
  if (cause !== "connection") countOutcome(ctx, request.node, request.sentUs, false);
  refuse(ctx, request, cause);
}

function allPending(ctx: Context): readonly Pending[] {
  return ctx.tableEntries(BALANCER).map(([, request]) => request as Pending);
}

function forward(ctx: Context, state: Balancer, message: readonly Term[]): Balancer {
  const [, client, sentUs, payload] = message as readonly [string, Pid, number, number | [number, string]];
  const { nextId: id, nearest } = state;
  const exchange = typeof payload === "number" ? null : payload[0];
  const node = nearest[id % nearest.length];
  if (node === undefined) {
    refuse(
      ctx,
      { client, sentUs, exchange },
      "noEndpoint",
      id === 0 ? "no node has a model ready yet" : undefined,
    );
    return state;
  }
  const gateway = { name: GATEWAY, node };
  const connections = state.connections.some((one) => one.node === node)
    ? state.connections
    : [...state.connections, { node, monitor: ctx.monitor(gateway) }];
  const request: Pending = { id, node, client, sentUs, exchange };
  ctx.tablePut(BALANCER, id, request);
  ctx.send(
    gateway,
    typeof payload === "number" ? ["sample", payload, ctx.self, id] : ["infer", ctx.self, id, payload[1]],
  );
  return { ...state, nextId: id + 1, connections };
}

function passResponse(ctx: Context, [, id, response, attempts]: readonly Term[]): void {
  const request = ctx.tableGet(BALANCER, id as number) as Pending | undefined;
  if (request === undefined) return;
  ctx.tableDelete(BALANCER, request.id);
  const { client, sentUs, exchange, node } = request;
  const { status } = response as { readonly status: number };
  if (status !== 400) countOutcome(ctx, node, sentUs, status === 200);
  ctx.send(client, ["ended", sentUs, status === 200 ? null : status === 400 ? "badRequest" : "serverError"]);
  if (exchange !== null) ctx.send(client, ["response", exchange, response, attempts, node]);
}

function withTraffic(ctx: Context, nodes: readonly number[]): number[] {
  return nodes.filter((node) => !NODES_WITHOUT_TRAFFIC.valuesIn(ctx).includes(node));
}

function withEndpoints(ctx: Context, state: Balancer, endpoints: readonly Endpoint[]): Balancer {
  const [geography] = GEOGRAPHY.valuesIn(ctx);
  const distanceTo = (node: number): number => geography?.roundTripUs(ctx.node, node) ?? 0;
  const nodes = withTraffic(
    ctx,
    endpoints.map(({ node }) => node),
  ).sort((a, b) => a - b);
  const shortest = Math.min(...nodes.map(distanceTo));
  return { ...state, endpoints, nearest: nodes.filter((node) => distanceTo(node) === shortest) };
}

function checksHealth(ctx: Context): boolean {
  return ORCHESTRATOR.valuesIn(ctx).length === 0;
}

function disconnect(ctx: Context, state: Balancer, monitor: Term): Balancer {
  const node = state.connections.find((one) => one.monitor === monitor)?.node;
  for (const request of allPending(ctx)) if (request.node === node) abandon(ctx, request, "connection");
  const endpoints = state.endpoints.filter((one) => one.node !== node || !checksHealth(ctx));
  const connections = state.connections.filter((one) => one.node !== node);
  return withEndpoints(ctx, { ...state, connections }, endpoints);
}

/** Ids ascend with the time of sending, so each is looked at about once. Returns the new `oldestId`. */
function expire(ctx: Context, { oldestId, nextId }: Balancer): number {
  for (let id = oldestId; id < nextId; id++) {
    const request = ctx.tableGet(BALANCER, id) as Pending | undefined;
    if (request === undefined) continue;
    if (ctx.now() - request.sentUs < TIMEOUT_US) return id;
    abandon(ctx, request, "timeout");
  }
  return nextId;
}

function tick(ctx: Context, before: Balancer): Balancer {
  ctx.sendAfter(TICK_US, ctx.self, "tick");
  const hasReachedCluster = before.hasReachedCluster || connectedMembers(ctx).length > 0;
  const state = { ...before, hasReachedCluster, oldestId: expire(ctx, before) };
  if (!checksHealth(ctx)) return state;
  for (const node of withTraffic(ctx, connectedMembers(ctx)))
    ctx.send({ name: GATEWAY, node }, ["health", ctx.self]);
  const healthy = state.endpoints.filter(({ heardUs }) => ctx.now() - heardUs < UNHEALTHY_AFTER_US);
  return withEndpoints(ctx, state, healthy);
}

/** A cluster that is lost before its first model will not get one, and waiting for it would hide the outage. */
function hasFinishedStarting(ctx: Context, { nearest, hasReachedCluster }: Balancer): boolean {
  return nearest.length > 0 || (hasReachedCluster && connectedMembers(ctx).length === 0);
}

function handle(ctx: Context, message: Term, state: Balancer): Balancer {
  if (isTagged(message, "request")) return forward(ctx, state, message);
  if (isTagged(message, "response")) {
    passResponse(ctx, message);
    return state;
  }
  if (message === REPORT_OUTCOMES) reportOutcomesByNode(ctx);
  if (message === "tick") return tick(ctx, state);
  if (isTagged(message, "DOWN")) return disconnect(ctx, state, message[1]);
  if (isTagged(message, "is_ready") && hasFinishedStarting(ctx, state)) ctx.send(message[1] as Pid, "ready");
  const heard = (node: number): Endpoint => ({ node, heardUs: ctx.now() });
  if (isTagged(message, ENDPOINTS))
    return withEndpoints(ctx, state, (message[1] as readonly number[]).map(heard));
  if (!isTagged(message, "healthy")) return state;
  const others = state.endpoints.filter(({ node }) => node !== message[1]);
  return withEndpoints(ctx, state, [...others, heard(Number(message[1]))]);
}

function confirmDrains(ctx: Context, state: Balancer): Balancer {
  if (state.draining.length === 0) return state;
  const inUse = [...state.endpoints, ...(ctx.hasDefect(DRAIN_DOES_NOT_WAIT) ? [] : allPending(ctx))];
  const done = state.draining.filter(({ node }) => inUse.every((one) => one.node !== node));
  if (done.length === 0) return state;
  for (const { from } of done) replyTo(ctx, from as From, "ok");
  const draining = state.draining.filter((one) => !done.includes(one));
  return { ...state, draining, drained: done.map(({ node }) => node) };
}

/** A call with a node's index is answered when that node has been drained. */
export const balancerModule: Module = defineServer<Balancer>(BALANCER, {
  init(ctx) {
    ctx.tableNew(BALANCER);
    startReporting(ctx);
    const empty = { endpoints: [], nearest: [], connections: [], draining: [], drained: [] };
    return started(tick(ctx, { ...empty, nextId: 0, oldestId: 0, hasReachedCluster: false }));
  },
  handleCall(ctx: Context, node: Term, from, state) {
    const others = state.draining.filter((one) => one.node !== node);
    return noreply(
      confirmDrains(ctx, { ...state, draining: [...others, { node: Number(node), from: from as Term }] }),
    );
  },
  handleInfo: (ctx, message, state) => noreply(confirmDrains(ctx, handle(ctx, message, state))),
});
