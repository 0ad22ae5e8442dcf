/**
 * The clients outside the cluster: a load generator that sends validation rows at Poisson times, and the user's requests. They
 * call the load balancer, count what comes of each request, and report that to the service-level objectives.
 *
 * Invariant: every request that is sent ends as succeeded or failed, at the latest at the client's own deadline.
 */

import {
  type Context,
  emit,
  getDoubleWritten,
  isTagged,
  type Module,
  type Pid,
  type Ref,
  type Term,
} from "#beam/kernel/index.ts";
import { ln } from "#beam/numeric/index.ts";
import { defineServer, noreply, started } from "#beam/otp/index.ts";
import { tryPersist } from "#foundation/service/index.ts";
import { CLIENT_DEADLINE_US, type Exchange, handleExchange } from "./exchanges.ts";
import { WINDOW_US } from "./gateway-counts.ts";
import { BALANCER, CLIENT, FORGETS_UNANSWERED } from "./names.ts";
import { reportToObjectives } from "./objectives.ts";
import { type ClientCounts, countFailure, countSuccess, type FailureCause, NO_COUNTS } from "./traffic.ts";
import { varyingRate } from "./traffic-pattern.ts";
import type { Watch } from "./watch.ts";

/** Requests that are sent in the same slot share a deadline, so that none needs a timer or a record of its own. */
export const SLOT_US = 250_000;

/**
 * Each client process leaves its newest counts in an observation log whose name starts with this, so that none is lost with the
 * process, its node or its disk.
 */
export const LEDGER = "serving_client/";

export type Client = {
  /** Of the whole cluster. */
  readonly requestsPerSecond: number;
  /** The user's newest requests. */
  readonly exchanges: readonly Exchange[];
  /** Absent until the user has asked for one. */
  readonly watch?: Watch;
  /** The load begins with the first endpoint, or with the loss of the whole cluster before that, and then never stops. */
  readonly isLaunched: boolean;
  /** Whether the rate follows the varying pattern. An action that sets a rate ends that, until another restores the load. */
  readonly isVarying?: boolean;
  readonly arrival: { readonly timer: Ref; readonly dueUs: number } | null;
  readonly balancer: Pid | null;
  readonly counts: ClientCounts;
  /** The requests under way, by the start of their slot, oldest first. */
  readonly waiting: readonly { readonly slotUs: number; readonly count: number }[];
  readonly tickUs: number;
  /** The counts at the last tick, and at the start of this second and of the one before. */
  readonly atTick: ClientCounts;
  readonly atWindow: ClientCounts;
  readonly atLastWindow: ClientCounts;
  readonly windowStartUs: number;
  readonly log: { readonly name: string; readonly keysKept: number };
};

interface ClientConfig {
  readonly requestsPerSecond: number;
  readonly isVarying: boolean;
  readonly validationRows: number;
  readonly latencyObjectiveUs: number;
}

function slotOf(sentUs: number): number {
  return sentUs - (sentUs % SLOT_US);
}

/** Gaps are added to the last due time, so that a late timer does not lower the rate. */
function scheduleArrival(
  ctx: Context,
  { isLaunched, requestsPerSecond }: Client,
  fromUs: number,
): Client["arrival"] {
  if (!isLaunched || requestsPerSecond === 0) return null;
  const gapUs = (-ln((ctx.draw(CLIENT) + 1) / 2 ** 32) * 1_000_000) / requestsPerSecond;
  // A client that was frozen does not make up for all that time in one burst.
  const dueUs = Math.max(fromUs, ctx.now() - SLOT_US) + Math.round(gapUs);
  return { timer: ctx.startTimer(Math.max(1, dueUs - ctx.now()), ctx.self, "arrival"), dueUs };
}

function restartLoad(ctx: Context, state: Client): Client {
  return { ...state, arrival: scheduleArrival(ctx, state, ctx.now()) };
}

function followPattern(ctx: Context, state: Client, config: ClientConfig): Client {
  if (state.isVarying !== true) return state;
  const requestsPerSecond = varyingRate(config.requestsPerSecond, ctx.now());
  return requestsPerSecond === state.requestsPerSecond
    ? state
    : restartLoad(ctx, { ...state, requestsPerSecond });
}

/** The pattern goes on where it would be had no rate been set. */
function restoreLoad(ctx: Context, state: Client, { requestsPerSecond, isVarying }: ClientConfig): Client {
  const load = isVarying
    ? { isVarying, requestsPerSecond: varyingRate(requestsPerSecond, ctx.now()) }
    : { requestsPerSecond };
  return restartLoad(ctx, { ...state, ...load });
}

/** A monitor stands for the connection. Null while no load balancer is running. */
function connect(ctx: Context): Pid | null {
  const balancer = ctx.whereis(BALANCER) ?? null;
  if (balancer !== null) ctx.monitor(balancer);
  return balancer;
}

/**
 * `payload` is a validation row, or the number and the body of a user's request. A row's true value is known at once, whereas
 * in production labels come late or never.
 */
function send(ctx: Context, state: Client, payload: number | readonly [number, string]): Client {
  const balancer = state.balancer ?? connect(ctx);
  const counts = { ...state.counts, sent: state.counts.sent + 1 };
  if (balancer === null) return { ...state, counts: countFailure(counts, "connection") };
  const sentUs = ctx.now();
  ctx.send(balancer, ["request", ctx.self, sentUs, payload]);
  const [slotUs, last] = [slotOf(sentUs), state.waiting.at(-1)];
  const waiting =
    last?.slotUs === slotUs
      ? state.waiting.with(-1, { slotUs, count: last.count + 1 })
      : [...state.waiting, { slotUs, count: 1 }];
  return { ...state, balancer, counts, waiting };
}

/** A request whose slot has been given up is counted already. */
function end(
  ctx: Context,
  state: Client,
  [, sentUs, failure]: readonly Term[],
  config: ClientConfig,
): Client {
  const slotUs = slotOf(sentUs as number);
  const index = state.waiting.findLastIndex((one) => one.slotUs === slotUs);
  const slot = state.waiting[index];
  if (slot === undefined) return state;
  const waiting = state.waiting.with(index, { slotUs, count: slot.count - 1 });
  const latencyUs = ctx.now() - (sentUs as number);
  const cause = latencyUs >= CLIENT_DEADLINE_US ? "timeout" : (failure as FailureCause | null);
  if (cause !== null) return { ...state, waiting, counts: countFailure(state.counts, cause) };
  const counts = countSuccess(state.counts, latencyUs);
  const isLate = latencyUs > config.latencyObjectiveUs;
  return { ...state, waiting, counts: isLate ? { ...counts, late: counts.late + 1 } : counts };
}

/** Fails the requests of all slots that began before this time. */
function giveUp(ctx: Context, state: Client, beforeUs: number, cause: FailureCause): Client {
  const lost = state.waiting.reduce((sum, { slotUs, count }) => (slotUs < beforeUs ? sum + count : sum), 0);
  const waiting = state.waiting.filter(({ slotUs, count }) => slotUs >= beforeUs && count > 0);
  const isCounted = lost > 0 && !ctx.hasDefect(FORGETS_UNANSWERED);
  return { ...state, waiting, counts: isCounted ? countFailure(state.counts, cause, lost) : state.counts };
}

function closeWindow(ctx: Context, state: Client): Client {
  const { counts, atWindow, atLastWindow } = state;
  const [failed, failedBefore] = [counts.failed - atWindow.failed, atWindow.failed - atLastWindow.failed];
  if (failed > 0 && failedBefore === 0) emit(ctx, "serving.requests_failing", { count: failed });
  if (failed === 0 && failedBefore > 0 && counts.latencyUs.count > atWindow.latencyUs.count)
    emit(ctx, "serving.requests_recovered", {});
  return { ...state, windowStartUs: ctx.now(), atWindow: counts, atLastWindow: atWindow };
}

function tick(ctx: Context, before: Client): Client {
  const tickUs = ctx.now();
  const state = giveUp(ctx, before, slotOf(tickUs - CLIENT_DEADLINE_US), "timeout");
  const { counts, isLaunched } = state;
  // A user's request that comes before the first model says nothing about the service.
  const since = isLaunched ? state.atTick : counts;
  reportToObjectives(ctx, since, counts);
  if (!isLaunched) ctx.send({ name: BALANCER, node: ctx.node }, ["is_ready", ctx.self]);
  ctx.sendAfter(SLOT_US - (tickUs % SLOT_US), ctx.self, "tick");
  const next = { ...state, tickUs, atTick: counts };
  const isNewWindow = Math.floor(tickUs / WINDOW_US) > Math.floor(state.windowStartUs / WINDOW_US);
  if (!isNewWindow) return next;
  return isLaunched
    ? closeWindow(ctx, next)
    : { ...next, windowStartUs: tickUs, atWindow: counts, atLastWindow: counts };
}

function launch(ctx: Context, state: Client): Client {
  if (state.isLaunched) return state;
  tryPersist(ctx, CLIENT, true);
  const { counts } = state;
  return restartLoad(ctx, {
    ...state,
    isLaunched: true,
    atTick: counts,
    atWindow: counts,
    atLastWindow: counts,
  });
}

function handle(ctx: Context, message: Term, state: Client, config: ClientConfig): Client {
  if (isTagged(message, "ended")) return end(ctx, state, message, config);
  if (isTagged(message, "timeout") && state.arrival !== null && message[1] === state.arrival.timer) {
    const sent = send(ctx, state, ctx.drawBetween(CLIENT, 0, config.validationRows - 1));
    return { ...sent, arrival: scheduleArrival(ctx, state, state.arrival.dueUs) };
  }
  if (message === "tick") return tick(ctx, followPattern(ctx, state, config));
  if (message === "ready") return launch(ctx, state);
  if (isTagged(message, "set_load"))
    return restartLoad(ctx, {
      ...state,
      requestsPerSecond: Number(message[1]),
      ...(state.isVarying && { isVarying: false }),
    });
  if (message === "restore_load") return restoreLoad(ctx, state, config);
  if (isTagged(message, "DOWN"))
    return giveUp(ctx, { ...state, balancer: null }, Number.POSITIVE_INFINITY, "connection");
  return handleExchange(ctx, message, state, send);
}

export function createClient(config: ClientConfig): Module {
  return defineServer<Client>(CLIENT, {
    init(ctx) {
      const nowUs = ctx.now();
      ctx.sendAfter(SLOT_US - (nowUs % SLOT_US), ctx.self, "tick");
      const log = { name: `${LEDGER}${ctx.nodeIncarnation}/${ctx.self}`, keysKept: 1 };
      return started(
        restartLoad(ctx, {
          requestsPerSecond: config.requestsPerSecond,
          ...(config.isVarying && { isVarying: true }),
          isLaunched: getDoubleWritten(ctx, CLIENT) === true,
          ...{ exchanges: [], arrival: null, balancer: null, waiting: [], log },
          ...{ counts: NO_COUNTS, atTick: NO_COUNTS, atWindow: NO_COUNTS, atLastWindow: NO_COUNTS },
          ...{ tickUs: nowUs, windowStartUs: nowUs },
        }),
      );
    },
    handleInfo(ctx, message, before) {
      const state = handle(ctx, message, before, config);
      const { counts, log } = state;
      if (counts !== before.counts)
        ctx.observe(log, counts.sent + counts.latencyUs.count + counts.failed, counts);
      return noreply(state);
    },
  });
}
