/**
 * A node's inference gateway. It checks each request, keeps it in the node's one queue, and sends whole batches to the stable
 * or the canary version. So the tracks share the node's accelerator, and a canary changes neither the size nor the number of batches.
 *
 * Invariants
 * - Every request gets exactly one response, also when a replica crashes or hangs.
 * - A version is judged from the start of its batch. The wait in the queue is the node's, and says nothing about the version.
 */

import { answerTo, type Context, isTagged, type Module, type Ref, type Term } from "#beam/kernel/index.ts";
import { type ChildSpec, defineServer, noreply, sameTerm, started } from "#beam/otp/index.ts";
import { recordMetrics } from "#foundation/telemetry/index.ts";
import type { LearningTask } from "#mabeam/platform/index.ts";
import { type Attempt, HANDLER_DEADLINE_US, type Route } from "./attempts.ts";
import {
  type Batch,
  canStartBatch,
  endCall,
  failCall,
  isSent,
  type Request,
  type SentBatch,
  sendBatch,
} from "./batch.ts";
import { closeWindow, type GatewayCounts, WINDOW_US } from "./gateway-counts.ts";
import { type Meter, NEW_METER, withBatch, withSecond } from "./headroom.ts";
import { errorOf, type Outcome } from "./measurement.ts";
import { CACHES_ROUTE, CACHES_SETTINGS, GATEWAY, KEEPS_ONE_REQUEST } from "./names.ts";
import { errorResponse, inferenceResponse, type Response } from "./protocol.ts";
import { localRegistry } from "./registry-server.ts";
import { type Inference, type JobResult, VERSION_NOT_LOADED } from "./replica.ts";
import {
  answerHealthCheck,
  failureResponse,
  NO_MODEL,
  readRequest,
  respond,
  tellStatus,
} from "./requests.ts";
import { type GatewaySettings, liveSettings } from "./settings.ts";

const POOL_FULL = errorResponse(429, "the node holds as many requests as serving.pool_size allows");
const WAITED_TOO_LONG = errorResponse(
  503,
  "the request waited in the queue for longer than serving.timeout_ms",
);

export type Gateway = GatewayCounts & {
  /** As last read, so that they outlast an outage of the config server. */
  readonly settings: GatewaySettings;
  readonly queue: readonly Request[];
  readonly sent: readonly SentBatch[];
  readonly batchesStarted: number;
  /** Ends the wait for a full batch. */
  readonly waitTimer: Ref | null;
  /** The requests that the canary is owed, in hundredths. */
  readonly canaryCredit: number;
  readonly meter: Meter;
};

interface GatewayConfig {
  readonly task: LearningTask;
  readonly latencyObjectiveUs: number;
}

/** Its own time is part of a batch's fixed cost. A cost for each message would double the events of a request. */
export const GATEWAY_CHILD: ChildSpec = {
  id: GATEWAY,
  start: ["gen_server", "start_link", [GATEWAY, null, { name: GATEWAY, costUs: 0 }]],
};

export function createGateway(config: GatewayConfig, initial: GatewaySettings): Module {
  return defineServer<Gateway>(GATEWAY, {
    init: (ctx) =>
      started({
        ...{ received: 0, succeeded: 0, failed: 0, lastRoute: null, lastAnswer: null },
        ...{ windows: 0, windowStartUs: ctx.now(), window: [], lastWindow: [] },
        ...{ queue: [], sent: [], batchesStarted: 0, waitTimer: null, canaryCredit: 0 },
        meter: NEW_METER,
        settings: liveSettings(ctx) ?? initial,
        timer: ctx.startTimer(WINDOW_US, ctx.self, "window"),
      }),
    handleInfo(ctx, message, before) {
      const settings = (ctx.hasDefect(CACHES_SETTINGS) ? undefined : liveSettings(ctx)) ?? before.settings;
      const state = dropExpired(ctx, sameTerm(settings, before.settings) ? before : { ...before, settings });
      return noreply(startBatches(ctx, handle(ctx, message, state, config)));
    },
  });
}

export function requestsHeld({ queue, sent }: Gateway): number {
  return sent.reduce((sum, { requests }) => sum + requests.length, queue.length);
}

function handle(ctx: Context, message: Term, state: Gateway, config: GatewayConfig): Gateway {
  const arrival = readRequest(ctx, message);
  if (arrival !== undefined && "rows" in arrival)
    return admit(ctx, state, { origin: arrival.origin, rows: arrival.rows, sinceUs: ctx.now() });
  if (arrival !== undefined) {
    respond(ctx, arrival.origin, arrival.refusal);
    return { ...state, received: state.received + 1, failed: state.failed + 1 };
  }
  answerHealthCheck(ctx, message);
  if (!Array.isArray(message)) return state;
  const [tag, subject] = message as readonly Term[];
  if (tag === "timeout" && subject === state.timer) {
    const meter = withSecond(state.meter, state.received);
    return closeWindow(ctx, dropOverdue(ctx, { ...state, meter }));
  }
  if (tag === "timeout" && subject === state.waitTimer) return { ...state, waitTimer: null };
  if (tag === "computed")
    return {
      ...state,
      sent: state.sent.map((one) => (one.id === subject ? { ...one, isComputing: false } : one)),
    };
  const batch = state.sent.find(({ call, timer }) => answerTo(call)(message) || timer === subject);
  return batch === undefined ? state : takeAnswer(ctx, without(state, batch), { batch, message }, config);
}

function without(state: Gateway, batch: SentBatch): Gateway {
  return { ...state, sent: state.sent.filter((other) => other !== batch) };
}

function admit(ctx: Context, state: Gateway, request: Request): Gateway {
  recordMetrics(ctx, "serving.request_received", {});
  const received = state.received + 1;
  if (requestsHeld(state) >= state.settings.poolSize)
    return shed(ctx, { ...state, received }, [request], POOL_FULL);
  const queue = ctx.hasDefect(KEEPS_ONE_REQUEST) ? [request] : [...state.queue, request];
  return { ...state, received, queue };
}

function dropExpired(ctx: Context, state: Gateway): Gateway {
  const { queue, settings } = state;
  const oldestUs = ctx.now() - 1_000 * settings.timeoutMs;
  if ((queue[0]?.sinceUs ?? oldestUs) >= oldestUs) return state;
  const expired = queue.filter(({ sinceUs }) => sinceUs < oldestUs);
  return shed(ctx, { ...state, queue: queue.slice(expired.length) }, expired, WAITED_TOO_LONG);
}

function isOverdue(ctx: Context, { requests: [oldest] }: Batch): boolean {
  return oldest !== undefined && ctx.now() - oldest.sinceUs > HANDLER_DEADLINE_US;
}

/** The calls are not held against their replicas, because the gateway itself may have been held up. */
function dropOverdue(ctx: Context, before: Gateway): Gateway {
  return before.sent
    .filter((batch) => isOverdue(ctx, batch))
    .reduce(
      (state, batch) => failBatch(ctx, without(state, batch), failCall(ctx, batch, "deadline")),
      before,
    );
}

function startBatches(ctx: Context, before: Gateway): Gateway {
  let state = before;
  while (state.queue[0] !== undefined && canStartBatch(ctx, state.sent)) {
    const { batchSize, batchWaitMs } = state.settings;
    const waitUs = Math.ceil(state.queue[0].sinceUs + 1_000 * batchWaitMs - ctx.now());
    if (waitUs > 0 && state.queue.length < batchSize)
      return state.waitTimer === null
        ? { ...state, waitTimer: ctx.startTimer(waitUs, ctx.self, "wait") }
        : state;
    state = startBatch(ctx, state);
  }
  return state;
}

/** The tracks take turns as in a weighted round robin. Random draws of whole batches would make their shares uneven. */
function startBatch(ctx: Context, state: Gateway): Gateway {
  const { batchSize } = state.settings;
  const [requests, queue] = [state.queue.slice(0, batchSize), state.queue.slice(batchSize)];
  const { stable = null, canary = null, canaryPercent = 0 } = localRegistry(ctx) ?? {};
  if (stable === null) return shed(ctx, { ...state, queue }, requests, NO_MODEL);
  const owed = canary === null ? 0 : state.canaryCredit + canaryPercent * requests.length;
  const isCanary = canary !== null && owed >= 50 * requests.length;
  const current: Route = isCanary
    ? { track: "canary", version: canary.version }
    : { track: "stable", version: stable.version };
  const route = ctx.hasDefect(CACHES_ROUTE) && canary === null ? (state.lastRoute ?? current) : current;
  const id = state.batchesStarted + 1;
  const paddedRows = Math.max(
    batchSize,
    requests.reduce((sum, { rows }) => sum + rows.length, 0),
  );
  const canaryCredit = isCanary ? owed - 100 * requests.length : owed;
  return send(
    ctx,
    { ...state, queue, batchesStarted: id, canaryCredit, lastRoute: route },
    { id, requests, paddedRows, route, canary: canary?.version ?? null, sinceUs: ctx.now(), failures: [] },
  );
}

function send(ctx: Context, state: Gateway, unsent: Batch): Gateway {
  const batch = isOverdue(ctx, unsent) ? unsent : sendBatch(ctx, unsent);
  return isSent(batch) ? { ...state, sent: [...state.sent, batch] } : failBatch(ctx, state, batch);
}

/** A batch that has left the node, or has waited without the accelerator, says nothing about the node's capacity. */
function withBatchTime(ctx: Context, state: Gateway, batch: SentBatch, { startedUs }: JobResult): Gateway {
  if (!batch.isComputing) return state;
  return {
    ...state,
    meter: withBatch(ctx, state.meter, { rows: batch.paddedRows, tookUs: ctx.now() - startedUs }),
  };
}

/** The message is the replica's reply, the end of its process, or the call's timeout. */
function takeAnswer(
  ctx: Context,
  state: Gateway,
  { batch, message }: { readonly batch: SentBatch; readonly message: readonly Term[] },
  config: GatewayConfig,
): Gateway {
  const [, answer, , , reason] = message;
  if (isTagged(answer, "ok")) {
    endCall(ctx, batch, null);
    const result = answer[1] as JobResult;
    return answerBatch(ctx, withBatchTime(ctx, state, batch, result), { batch, result }, config);
  }
  const ended = reason === "noproc" ? "noproc" : reason === "noconnection" ? "nodedown" : "crashed";
  const error = isTagged(answer, "error") ? String(answer[1]) : message[0] === "DOWN" ? ended : "timeout";
  return send(ctx, state, failCall(ctx, batch, error));
}

/** A replica whose copy of the registry lags says nothing about the version. */
function canaryOf({ canary, failures }: Batch): number | null {
  return failures[0]?.error === VERSION_NOT_LOADED ? null : canary;
}

function attemptsOf({ sinceUs }: Request, attempts: readonly Attempt[]): readonly Attempt[] {
  return attempts.map((attempt, i) => (i === 0 ? { ...attempt, queuedUs: sinceUs } : attempt));
}

function answerBatch(
  ctx: Context,
  state: Gateway,
  { batch, result }: { readonly batch: SentBatch; readonly result: JobResult },
  { task, latencyObjectiveUs }: GatewayConfig,
): Gateway {
  const { requests, route, target, sentUs, failures } = batch;
  const { outputs, startedUs, classScores, repliedUs = ctx.now() } = result;
  const [endedUs, canary, isOwn] = [ctx.now(), canaryOf(batch), target.version === route.version];
  const isLate = !isOwn || endedUs - batch.sinceUs > latencyObjectiveUs;
  const inferenceOf = (i: number): Inference => ({
    version: target.version,
    outputs: outputs[i] ?? [],
    batchSize: requests.length,
    startedUs,
    repliedUs,
    ...(classScores && { classScores }),
  });
  const outcomes = requests.map((request, i): Outcome => {
    const { origin, sinceUs } = request;
    if ("client" in origin) {
      const inference = inferenceOf(i);
      const attempts = [...failures, { ...target, sentUs, endedUs, inference, error: null }];
      respond(ctx, origin, inferenceResponse(task, inference, origin), attemptsOf(request, attempts));
    } else tellStatus(ctx, origin.balancer, 200);
    const latencyUs = endedUs - sinceUs;
    recordMetrics(ctx, "serving.request_ended", { responseUs: latencyUs, outcome: "answered" });
    const own = isOwn ? outputs[i]?.[0] : undefined;
    const error = own !== undefined && "row" in origin ? errorOf(own, task.heldOut, origin.row) : null;
    return { track: route.track, canary, latencyUs, isFailed: false, isLate, error };
  });
  return {
    ...state,
    succeeded: state.succeeded + requests.length,
    lastAnswer: { rows: requests[0]?.rows ?? [], inference: inferenceOf(0) },
    window: state.window.concat(outcomes),
  };
}

function failBatch(ctx: Context, state: Gateway, batch: Batch): Gateway {
  const { requests, failures, route } = batch;
  const response = failureResponse(failures);
  for (const request of requests) respond(ctx, request.origin, response, attemptsOf(request, failures));
  return countFailures(ctx, state, requests, { track: route.track, canary: canaryOf(batch) });
}

/** No version has seen these requests, so they are no part of a canary's analysis. */
function shed(ctx: Context, state: Gateway, requests: readonly Request[], response: Response): Gateway {
  for (const { origin } of requests) respond(ctx, origin, response);
  return countFailures(ctx, state, requests, { track: "stable", canary: null });
}

function countFailures(
  ctx: Context,
  state: Gateway,
  requests: readonly Request[],
  { track, canary }: Pick<Outcome, "track" | "canary">,
): Gateway {
  const outcomes = requests.map(({ sinceUs }): Outcome => {
    const latencyUs = ctx.now() - sinceUs;
    recordMetrics(ctx, "serving.request_ended", { responseUs: latencyUs, outcome: "failed" });
    return { track, canary, latencyUs, isFailed: true, isLate: true, error: null };
  });
  return { ...state, failed: state.failed + requests.length, window: state.window.concat(outcomes) };
}
