/**
 * Edition 1's load balancer, where the clients are outside the cluster. It sends each request to one of the nearest endpoints,
 * never retries it, and counts the requests in place of the clients.
 *
 * Endpoints come from the orchestrator if the run has one, and otherwise from health checks of its own.
 *
 * Invariant: a node's drain is confirmed only when it is no endpoint and has answered all its requests.
 */

import {
  type Context,
  emit,
  getDoubleWritten,
  isTagged,
  type Module,
  type Pid,
  putDoubleWritten,
  type Ref,
  type Term,
} from "../../../../engine/kernel/index.ts";
import { defineServer, type From, noreply, replyTo, started } from "../../../../engine/otp/index.ts";
import { connectedMembers, ENDPOINTS, GEOGRAPHY, ORCHESTRATOR } from "../../../../platform/cluster/index.ts";
import { HANDLER_DEADLINE_US } from "../attempts.ts";
import { WINDOW_US } from "../gateway-counts.ts";
import { BALANCER, DRAIN_DOES_NOT_WAIT, GATEWAY } from "../names.ts";
import { errorResponse } from "../protocol.ts";
import { BALANCER_ERRORS, countFailure, countSuccess, NO_TRAFFIC, type Traffic } from "../traffic.ts";

const TICK_US = 250_000;
/** Three health checks in a row went unanswered. */
const UNHEALTHY_AFTER_US = 3 * TICK_US;
const TIMEOUT_US = HANDLER_DEADLINE_US + WINDOW_US;

/** A user's request; null for one of the load generator. */
type Caller = { readonly client: Pid; readonly exchange: number } | null;

type Pending = {
  readonly id: number;
  readonly node: number;
  readonly sentUs: number;
  readonly caller: Caller;
};

/** Stored every tick. */
export type Totals = {
  /** Whether there has ever been an endpoint. The load generator's requests are not sent before. */
  readonly isOpen: boolean;
  readonly sent: number;
  readonly traffic: Traffic;
};

export type LegacyBalancer = Totals & {
  readonly timer: Ref;
  readonly endpoints: readonly { readonly node: number; readonly heardUs: number }[];
  /** A monitor stands for the connection to a gateway. */
  readonly connections: readonly { readonly node: number; readonly monitor: Ref }[];
  readonly pending: readonly Pending[];
  readonly draining: readonly { readonly node: number; readonly from: Term }[];
  /** The nodes whose drains were confirmed last. */
  readonly drained: readonly number[];
  readonly windowStartUs: number;
  readonly window: Traffic;
  readonly lastWindow: Traffic;
};

function counted(state: LegacyBalancer, count: (traffic: Traffic) => Traffic): LegacyBalancer {
  return { ...state, traffic: count(state.traffic), window: count(state.window) };
}

function refuse(
  ctx: Context,
  state: LegacyBalancer,
  caller: Caller,
  cause: keyof typeof BALANCER_ERRORS,
): LegacyBalancer {
  if (caller !== null)
    ctx.send(caller.client, ["response", caller.exchange, errorResponse(...BALANCER_ERRORS[cause]), []]);
  return counted(state, (traffic) => countFailure(traffic, cause));
}

function abandon(
  ctx: Context,
  state: LegacyBalancer,
  isLost: (request: Pending) => boolean,
  cause: keyof typeof BALANCER_ERRORS,
): LegacyBalancer {
  const rest: LegacyBalancer = { ...state, pending: state.pending.filter((request) => !isLost(request)) };
  return state.pending.filter(isLost).reduce((now, { caller }) => refuse(ctx, now, caller, cause), rest);
}

/** Round robin among the nearest. */
function chooseEndpoint(ctx: Context, { endpoints, sent }: LegacyBalancer): number | undefined {
  const [geography] = GEOGRAPHY.valuesIn(ctx);
  const distances = endpoints.map(({ node }) => geography?.roundTripUs(ctx.node, node) ?? 0);
  const shortest = Math.min(...distances);
  const nearest = endpoints.filter((_, i) => distances[i] === shortest);
  return nearest[sent % nearest.length]?.node;
}

function forward(
  ctx: Context,
  before: LegacyBalancer,
  caller: Caller,
  request: (id: number) => Term,
): LegacyBalancer {
  const [id, node] = [before.sent, chooseEndpoint(ctx, before)];
  const state = { ...before, sent: id + 1 };
  if (node === undefined) return refuse(ctx, state, caller, "noEndpoint");
  const gateway = { name: GATEWAY, node };
  const isConnected = state.connections.some((one) => one.node === node);
  const connections = isConnected
    ? state.connections
    : [...state.connections, { node, monitor: ctx.monitor(gateway) }];
  ctx.send(gateway, request(id));
  return { ...state, connections, pending: [...state.pending, { id, node, sentUs: ctx.now(), caller }] };
}

function takeResponse(
  ctx: Context,
  state: LegacyBalancer,
  [, id, response, attempts]: readonly Term[],
): LegacyBalancer {
  const request = state.pending.find((one) => one.id === id);
  if (request === undefined) return state;
  const { caller, node, sentUs } = request;
  if (caller !== null) ctx.send(caller.client, ["response", caller.exchange, response, attempts, node]);
  const { status } = response as { readonly status: number };
  const cause = status === 400 ? "badRequest" : "serverError";
  const latencyUs = ctx.now() - sentUs;
  return counted({ ...state, pending: state.pending.filter((other) => other !== request) }, (traffic) =>
    status === 200 ? countSuccess(traffic, latencyUs) : countFailure(traffic, cause),
  );
}

function disconnect(ctx: Context, state: LegacyBalancer, monitor: Term): LegacyBalancer {
  const closed = state.connections.find((one) => one.monitor === monitor);
  const connections = state.connections.filter((other) => other !== closed);
  return abandon(ctx, { ...state, connections }, ({ node }) => node === closed?.node, "connection");
}

function withEndpoints(state: LegacyBalancer, endpoints: LegacyBalancer["endpoints"]): LegacyBalancer {
  return { ...state, endpoints, isOpen: state.isOpen || endpoints.length > 0 };
}

function checkHealth(ctx: Context, state: LegacyBalancer): LegacyBalancer {
  for (const node of connectedMembers(ctx)) ctx.send({ name: GATEWAY, node }, ["health", ctx.self]);
  return withEndpoints(
    state,
    state.endpoints.filter(({ heardUs }) => ctx.now() - heardUs < UNHEALTHY_AFTER_US),
  );
}

function closeWindow(ctx: Context, state: LegacyBalancer): LegacyBalancer {
  const { window, lastWindow } = state;
  if (window.failed > 0 && lastWindow.failed === 0)
    emit(ctx, "serving.requests_failing", { count: window.failed });
  if (window.failed === 0 && lastWindow.failed > 0 && window.latencyUs.count > 0)
    emit(ctx, "serving.requests_recovered", {});
  return { ...state, windowStartUs: ctx.now(), window: NO_TRAFFIC, lastWindow: window };
}

function tick(ctx: Context, before: LegacyBalancer): LegacyBalancer {
  const nowUs = ctx.now();
  let state = abandon(ctx, before, ({ sentUs }) => nowUs - sentUs >= TIMEOUT_US, "timeout");
  if (ORCHESTRATOR.valuesIn(ctx).length === 0) state = checkHealth(ctx, state);
  if (nowUs - state.windowStartUs >= WINDOW_US) state = closeWindow(ctx, state);
  const { isOpen, sent, traffic } = state;
  putDoubleWritten(ctx, BALANCER, { isOpen, sent, traffic });
  return { ...state, timer: ctx.startTimer(TICK_US, ctx.self, "tick") };
}

function handle(ctx: Context, message: Term, state: LegacyBalancer): LegacyBalancer {
  if (isTagged(message, "sample"))
    return state.isOpen ? forward(ctx, state, null, (id) => ["sample", message[1], ctx.self, id]) : state;
  if (isTagged(message, "infer")) {
    const caller = { client: message[1] as Pid, exchange: Number(message[2]) };
    return forward(ctx, state, caller, (id) => ["infer", ctx.self, id, message[3]]);
  }
  if (isTagged(message, "response")) return takeResponse(ctx, state, message);
  if (isTagged(message, "DOWN")) return disconnect(ctx, state, message[1]);
  const heardUs = ctx.now();
  if (isTagged(message, ENDPOINTS))
    return withEndpoints(
      state,
      (message[1] as readonly number[]).map((node) => ({ node, heardUs })),
    );
  if (isTagged(message, "healthy")) {
    const node = Number(message[1]);
    const others = state.endpoints.filter((one) => one.node !== node);
    return withEndpoints(
      state,
      [...others, { node, heardUs }].sort((a, b) => a.node - b.node),
    );
  }
  return isTagged(message, "timeout") && message[1] === state.timer ? tick(ctx, state) : state;
}

function confirmDrains(ctx: Context, state: LegacyBalancer): LegacyBalancer {
  if (state.draining.length === 0) return state;
  const inUse = ctx.hasDefect(DRAIN_DOES_NOT_WAIT) ? state.endpoints : [...state.endpoints, ...state.pending];
  const done = state.draining.filter(({ node }) => inUse.every((one) => one.node !== node));
  if (done.length === 0) return state;
  for (const { from } of done) replyTo(ctx, from as From, "ok");
  const draining = state.draining.filter((one) => !done.includes(one));
  return { ...state, draining, drained: done.map(({ node }) => node) };
}

/** A call with a node's index is answered when that node has been drained. */
export const legacyBalancerModule: Module = defineServer<LegacyBalancer>(BALANCER, {
  init(ctx) {
    const stored = getDoubleWritten(ctx, BALANCER) as Totals | undefined;
    const { isOpen = false, sent = 0, traffic = NO_TRAFFIC } = stored ?? {};
    const unanswered = sent - traffic.latencyUs.count - traffic.failed;
    return started({
      ...{ isOpen, sent, traffic: countFailure(traffic, "connection", unanswered) },
      ...{ endpoints: [], connections: [], pending: [], draining: [], drained: [] },
      ...{ windowStartUs: ctx.now(), window: NO_TRAFFIC, lastWindow: NO_TRAFFIC },
      timer: ctx.startTimer(TICK_US, ctx.self, "tick"),
    });
  },
  handleCall(ctx: Context, node: Term, from, state) {
    const others = state.draining.filter((one) => one.node !== node);
    return noreply(
      confirmDrains(ctx, { ...state, draining: [...others, { node: Number(node), from: from as Term }] }),
    );
  },
  handleInfo: (ctx, message, state) => noreply(confirmDrains(ctx, handle(ctx, message, state))),
});
