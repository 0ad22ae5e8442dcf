/**
 * A node's inference gateway. It checks a request, chooses the stable or the canary version, hands the request to a process
 * of its own, and measures the result. Once a second it reports to the registry what it measured of a canary.
 *
 * Invariant: every request gets exactly one response, also when its handler crashes or hangs.
 */

import { type Context, isTagged, type Module, type Pid, type Term } from "../../../../engine/kernel/index.ts";
import { defineServer, noreply, started } from "../../../../engine/otp/index.ts";
import { type Attempt, HANDLER_DEADLINE_US, type Route } from "../attempts.ts";
import type { GatewayConfig } from "../gateway.ts";
import { closeWindow, type GatewayCounts, MISHAPS, WINDOW_US } from "../gateway-counts.ts";
import { errorOf, type Outcome } from "../measurement.ts";
import { CACHES_ROUTE, GATEWAY, KEEPS_ONE_REQUEST } from "../names.ts";
import { inferenceResponse, type Response } from "../protocol.ts";
import { localRegistry } from "../registry-server.ts";
import { type Rows, VERSION_NOT_LOADED } from "../replica.ts";
import {
  answerHealthCheck,
  failureResponse,
  NO_MODEL,
  type Origin,
  readRequest,
  respond,
  tellStatus,
} from "../requests.ts";
import { REQUEST_HANDLER } from "./request-handler.ts";

type InFlight = {
  readonly handler: Pid;
  readonly origin: Origin;
  readonly rows: Rows;
  readonly route: Route;
  /** The canary at the time, whichever track the request took. */
  readonly canary: number | null;
  readonly sinceUs: number;
};

export type Gateway = GatewayCounts & { readonly inFlight: readonly InFlight[] };

export function createGateway(config: GatewayConfig): Module {
  return defineServer<Gateway>(GATEWAY, {
    init(ctx) {
      ctx.trapExit(true);
      const timer = ctx.startTimer(WINDOW_US, ctx.self, "window");
      const counts = { received: 0, succeeded: 0, failed: 0, windows: 0, windowStartUs: ctx.now() };
      return started({
        ...counts,
        timer,
        inFlight: [],
        lastRoute: null,
        lastAnswer: null,
        window: [],
        lastWindow: [],
      });
    },
    handleInfo: (ctx, message, state) => noreply(handle(ctx, message, state, config)),
  });
}

function handle(ctx: Context, message: Term, state: Gateway, config: GatewayConfig): Gateway {
  const arrival = readRequest(ctx, message);
  if (arrival !== undefined)
    return "rows" in arrival
      ? dispatch(ctx, state, arrival.origin, arrival.rows)
      : reject(ctx, state, arrival.origin, arrival.refusal);
  answerHealthCheck(ctx, message);
  if (isTagged(message, "timeout") && message[1] === state.timer)
    return closeWindow(ctx, dropOverdue(ctx, state, config));
  if (!isTagged(message, "handled") && !isTagged(message, "EXIT")) return state;
  const request = state.inFlight.find(({ handler }) => handler === message[1]);
  if (request === undefined) return state;
  return finish(
    ctx,
    state,
    { request, attempts: message[0] === "handled" ? (message[2] as Attempt[]) : [] },
    config,
  );
}

function dispatch(ctx: Context, state: Gateway, origin: Origin, rows: Rows): Gateway {
  const { stable = null, canary = null, canaryPercent = 0 } = localRegistry(ctx) ?? {};
  if (stable === null) return reject(ctx, state, origin, NO_MODEL);
  const isCanary = canary !== null && ctx.drawBetween(GATEWAY, 1, 10_000) <= 100 * canaryPercent;
  const current: Route = isCanary
    ? { track: "canary", version: canary.version }
    : { track: "stable", version: stable.version };
  const route = ctx.hasDefect(CACHES_ROUTE) && canary === null ? (state.lastRoute ?? current) : current;
  const handler = ctx.spawn([REQUEST_HANDLER, "handle", [ctx.self, route, rows]], { link: true });
  const request = { handler, origin, rows, route, canary: canary?.version ?? null, sinceUs: ctx.now() };
  const inFlight = ctx.hasDefect(KEEPS_ONE_REQUEST) ? [request] : [...state.inFlight, request];
  return { ...state, received: state.received + 1, inFlight, lastRoute: route };
}

function reject(ctx: Context, state: Gateway, origin: Origin, response: Response): Gateway {
  respond(ctx, origin, response);
  return { ...state, received: state.received + 1, failed: state.failed + 1 };
}

function finish(
  ctx: Context,
  state: Gateway,
  { request, attempts }: { readonly request: InFlight; readonly attempts: readonly Attempt[] },
  { task, latencyObjectiveUs }: GatewayConfig,
): Gateway {
  const { origin, rows, route, canary, sinceUs } = request;
  const inference = attempts.at(-1)?.inference ?? null;
  if ("client" in origin) {
    const response =
      inference === null ? failureResponse(attempts) : inferenceResponse(task, inference, origin);
    ctx.send(origin.client, ["response", origin.exchange, response, attempts]);
  } else tellStatus(ctx, origin.balancer, inference === null ? failureResponse(attempts).status : 200);
  if (inference === null || attempts.length > 1)
    ctx.observe(MISHAPS, Math.floor(ctx.now() / WINDOW_US), inference === null ? "failed" : "retried");
  const latencyUs = ctx.now() - sinceUs;
  const own = inference?.version === route.version ? inference.outputs[0] : undefined;
  const outcome: Outcome = {
    track: route.track,
    // A replica whose copy of the registry lags says nothing about the version.
    canary: attempts[0]?.error === VERSION_NOT_LOADED ? null : canary,
    latencyUs,
    isFailed: inference === null,
    isLate: own === undefined || latencyUs > latencyObjectiveUs,
    error: own !== undefined && "row" in origin ? errorOf(own, task.heldOut, origin.row) : null,
  };
  return {
    ...state,
    ...(inference === null
      ? { failed: state.failed + 1 }
      : { succeeded: state.succeeded + 1, lastAnswer: { rows, inference } }),
    inFlight: state.inFlight.filter((other) => other !== request),
    window: [...state.window, outcome],
  };
}

function dropOverdue(ctx: Context, before: Gateway, config: GatewayConfig): Gateway {
  let state = before;
  for (const request of before.inFlight.filter(({ sinceUs }) => ctx.now() - sinceUs > HANDLER_DEADLINE_US)) {
    ctx.exit(request.handler, "kill");
    state = finish(ctx, state, { request, attempts: [] }, config);
  }
  return state;
}
