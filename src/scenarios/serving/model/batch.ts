/**
 * A batch on its way to a replica and back. It goes to its own node's replica through a circuit breaker. If that fails, it is
 * sent again to the stable version: first on this node, then on others. Inference has no side effects, so that is safe.
 *
 * Invariant: a batch leaves its node only after a replica there has failed. A long queue is no reason.
 */

import type { Context, Ref } from "#beam/kernel/index.ts";
import { admitCall, type BreakerConfig, settleCall } from "#foundation/circuit-breaker/index.ts";
import { connectedMembers } from "#mabeam/platform/index.ts";
import { ATTEMPTS_MAX, type Attempt, guardName, type Route } from "./attempts.ts";
import { batchCostUs } from "./batch-cost.ts";
import { REPLICAS } from "./names.ts";
import { localRegistry } from "./registry-server.ts";
import type { Job, Rows } from "./replica.ts";
import type { Origin } from "./requests.ts";

const BREAKER: BreakerConfig = { failuresMax: 5, windowUs: 5_000_000, openUs: 2_000_000, trials: 1 };
/** The whole queue has waited for a call that timed out, so one is enough. */
const BREAKER_AFTER_TIMEOUT: BreakerConfig = { ...BREAKER, failuresMax: 1 };
/** A replica up to so many times slower than usual is slow, and beyond that it counts as hung. */
const SLOWDOWN_MAX = 10;
const CALL_MARGIN_US = 100_000;
/** So that a node without replicas cannot flood the others. */
const REMOTE_CALLS_MAX = 4;

export type Request = { readonly origin: Origin; readonly rows: Rows; readonly sinceUs: number };

export type Batch = {
  readonly id: number;
  readonly requests: readonly Request[];
  readonly paddedRows: number;
  readonly route: Route;
  /** The canary at the time, whichever track the batch took. */
  readonly canary: number | null;
  readonly sinceUs: number;
  readonly failures: readonly Attempt[];
};

type Target = Route & { readonly node: number };

export type SentBatch = Batch & {
  readonly target: Target;
  readonly call: Ref;
  readonly timer: Ref;
  /** Of the breaker that admitted the call. */
  readonly epoch: number;
  readonly sentUs: number;
  /** Whether it occupies this node's accelerator, which both tracks share. */
  readonly isComputing: boolean;
};

export function canStartBatch(ctx: Context, sent: readonly SentBatch[]): boolean {
  if (sent.some(({ isComputing }) => isComputing)) return false;
  return sent.filter(({ target }) => target.node !== ctx.node).length < REMOTE_CALLS_MAX;
}

function nextTarget(ctx: Context, { id, route, failures }: Batch): Target {
  if (failures.length === 0) return { track: route.track, version: route.version, node: ctx.node };
  const version = localRegistry(ctx)?.stable?.version ?? route.version;
  const peers = failures.at(-1)?.track === "canary" ? [] : connectedMembers(ctx);
  return { track: "stable", version, node: peers[(id + failures.length) % peers.length] ?? ctx.node };
}

/** Makes the batch's next attempt. When it has none left, the batch comes back unsent. */
export function sendBatch(ctx: Context, batch: Batch): SentBatch | Batch {
  if (batch.failures.length >= ATTEMPTS_MAX) return batch;
  const { id, requests, paddedRows, route, canary, sinceUs, failures } = batch;
  const [target, sentUs] = [nextTarget(ctx, batch), ctx.now()];
  const { track, version, node } = target;
  const epoch = admitCall(ctx, guardName(target, node), BREAKER);
  if (epoch === undefined) {
    const refused = { ...target, sentUs: null, endedUs: sentUs, inference: null, error: "circuit_open" };
    return sendBatch(ctx, { ...batch, failures: [...failures, refused] });
  }
  const job: Job = { gateway: ctx.self, id, version, paddedRows, requests: requests.map(({ rows }) => rows) };
  const call = ctx.request({ name: REPLICAS[track], node }, "$gen_call", ["predict", job]);
  const timer = ctx.startTimer(CALL_MARGIN_US + SLOWDOWN_MAX * batchCostUs(paddedRows), ctx.self, "call");
  const isComputing = node === ctx.node;
  return {
    id,
    requests,
    paddedRows,
    route,
    canary,
    sinceUs,
    failures,
    target,
    call,
    timer,
    epoch,
    sentUs,
    isComputing,
  };
}

export function isSent(batch: Batch): batch is SentBatch {
  return "call" in batch;
}

export function endCall(ctx: Context, { target, timer, epoch }: SentBatch, error: string | null): void {
  ctx.cancelTimer(timer);
  const config = error === "timeout" ? BREAKER_AFTER_TIMEOUT : BREAKER;
  settleCall(ctx, guardName(target, target.node), config, { epoch, isFailure: error !== null });
}

/** Ends the call, and returns the batch with one more failure. */
export function failCall(ctx: Context, sent: SentBatch, error: string): Batch {
  const { id, requests, paddedRows, route, canary, sinceUs, failures, target, sentUs } = sent;
  ctx.demonitor(sent.call);
  endCall(ctx, sent, error);
  const failure = { ...target, sentUs, endedUs: ctx.now(), inference: null, error };
  return { id, requests, paddedRows, route, canary, sinceUs, failures: [...failures, failure] };
}
