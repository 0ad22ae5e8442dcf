/**
 * A node's inference gateway. It checks a request, chooses the stable or the canary version, hands the request to a process
 * of its own, and measures the result. Once a second it reports to the registry what it measured of a canary.
 *
 * Invariant: every request gets exactly one response, also when its handler crashes or hangs.
 */

import {
  type Context,
  isTagged,
  type Module,
  type ObservationLog,
  type Pid,
  type Ref,
  type Term,
} from "../../../engine/kernel/index.ts";
import { defineServer, noreply, started } from "../../../engine/otp/index.ts";
import { currentTaskOf, type LearningTask } from "../../../platform/cluster/index.ts";
import { errorOf, type Outcome, talliesOf } from "./measurement.ts";
import { CACHES_ROUTE, GATEWAY, KEEPS_ONE_REQUEST } from "./names.ts";
import { type Asked, errorResponse, inferenceResponse, parseRequest, type Response } from "./protocol.ts";
import { localRegistry, submitCommand } from "./registry-server.ts";
import { type Inference, type Rows, VERSION_NOT_LOADED } from "./replica.ts";
import { type Attempt, HANDLER_DEADLINE_US, REQUEST_HANDLER, type Route } from "./request-handler.ts";
import { validationRow } from "./served-rows.ts";

export const WINDOW_US = 1_000_000;

/** The requests that failed or needed a second replica, by second. A gateway's own counts end with its node. */
export const MISHAPS: ObservationLog = { name: "serving_mishaps", keysKept: 60 };

/** A user's request, or a row of the validation set from the load generator. Only a load balancer waits for the status of a row. */
type Origin =
  | ({ readonly client: Pid; readonly exchange: number } & Asked)
  | { readonly row: number; readonly balancer?: readonly [Pid, id: number] };

type InFlight = {
  readonly handler: Pid;
  readonly origin: Origin;
  readonly rows: Rows;
  readonly route: Route;
  /** The canary at the time, whichever track the request took. */
  readonly canary: number | null;
  readonly sinceUs: number;
};

export type Gateway = {
  readonly timer: Ref;
  readonly received: number;
  readonly succeeded: number;
  readonly failed: number;
  readonly inFlight: readonly InFlight[];
  readonly lastRoute: Route | null;
  readonly lastAnswer: { readonly rows: Rows; readonly inference: Inference } | null;
  readonly windows: number;
  readonly windowStartUs: number;
  readonly window: readonly Outcome[];
  readonly lastWindow: readonly Outcome[];
};

export interface GatewayConfig {
  readonly task: LearningTask;
  readonly latencyObjectiveUs: number;
}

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
  if (isTagged(message, "sample")) {
    const row = message[1] as number;
    const origin = message.length > 2 ? { row, balancer: message.slice(2) as [Pid, number] } : { row };
    return dispatch(ctx, state, origin, [validationRow(currentTaskOf(ctx), row)]);
  }
  if (isTagged(message, "infer")) {
    const [, client, exchange, body] = message as Term as readonly [string, Pid, number, string];
    const request = parseRequest(body, config.task);
    if (!request.ok)
      return reject(
        ctx,
        state,
        { client, exchange, id: null, warnings: [] },
        errorResponse(400, request.error),
      );
    const { id, warnings, outputs, rows } = request.value;
    return dispatch(ctx, state, { client, exchange, id, warnings, ...(outputs && { outputs }) }, rows);
  }
  if (isTagged(message, "health") && localRegistry(ctx)?.stable != null)
    ctx.send(message[1] as Pid, ["healthy", ctx.node]);
  if (isTagged(message, "timeout") && message[1] === state.timer) return closeWindow(ctx, state, config);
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
  if (stable === null) return reject(ctx, state, origin, errorResponse(503, "no model version is ready yet"));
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

function tellStatus(ctx: Context, balancer: readonly [Pid, number] | undefined, status: number): void {
  if (balancer !== undefined) ctx.send(balancer[0], ["response", balancer[1], { status }]);
}

function reject(ctx: Context, state: Gateway, origin: Origin, response: Response): Gateway {
  if ("client" in origin) ctx.send(origin.client, ["response", origin.exchange, response, []]);
  else tellStatus(ctx, origin.balancer, response.status);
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

function failureResponse(attempts: readonly Attempt[]): Response {
  if (attempts.length === 0) return errorResponse(500, "the request's handler crashed or hung");
  const status = attempts.every(({ error }) => error === "rate_limited") ? 429 : 503;
  return errorResponse(
    status,
    `no replica answered (${attempts.map(({ node, error }) => `n${node + 1}: ${error}`).join(", ")})`,
  );
}

function closeWindow(ctx: Context, before: Gateway, config: GatewayConfig): Gateway {
  let state = before;
  for (const request of before.inFlight.filter(({ sinceUs }) => ctx.now() - sinceUs > HANDLER_DEADLINE_US)) {
    ctx.exit(request.handler, "kill");
    state = finish(ctx, state, { request, attempts: [] }, config);
  }
  const windows = state.windows + 1;
  const version = localRegistry(ctx)?.canary?.version;
  const measured = state.window.filter(({ canary }) => canary === version);
  // A lost report only delays the verdict, so it is not sent again.
  if (version !== undefined && measured.length > 0)
    submitCommand(ctx, windows, ["report", version, talliesOf(measured)]);
  const timer = ctx.startTimer(WINDOW_US, ctx.self, "window");
  return { ...state, timer, windows, windowStartUs: ctx.now(), window: [], lastWindow: state.window };
}
