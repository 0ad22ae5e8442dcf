/**
 * Calls through a circuit breaker, with the last good answer as a fallback.
 *
 * Breaker states and cached answers are rows of public tables that callers update directly, so no process is a bottleneck. While
 * the tables' owner is down, calls go through unguarded.
 *
 * A call fails when its body returns `err`, raises or exits. A refusal is `err("circuit_open")`.
 */

import { err, type Result } from "#beam/base/index.ts";
import type { Blocking, Context, Node, Term } from "#beam/kernel/index.ts";
import { type ChildSpec, defineServer, namedServer, started } from "#beam/otp/index.ts";
import { reportError } from "../errors/index.ts";
import { record } from "../telemetry/index.ts";
import { admit, type Breaker, type BreakerConfig, CLOSED_BREAKER, settle } from "./breaker.ts";

const CIRCUITS = "circuit_breakers";
const ANSWERS = "circuit_answers";

export const circuitModule = defineServer<null>(CIRCUITS, {
  init(ctx) {
    ctx.tableNew(CIRCUITS, { access: "public" });
    ctx.tableNew(ANSWERS, { access: "public" });
    return started(null);
  },
});

/** The owner of the tables, to be put under a supervisor. */
export function circuitChild(): ChildSpec {
  return namedServer(CIRCUITS);
}

/** Runs `body` unless the breaker of this name is open. */
export function* throughBreaker<T>(
  ctx: Context,
  name: string,
  config: BreakerConfig,
  body: () => Blocking<Result<T, Term>>,
): Blocking<Result<T, Term>> {
  if (!ctx.tableExists(CIRCUITS)) return yield* body();
  const epoch = askBreaker(ctx, name, config);
  if (epoch === undefined) return err("circuit_open");
  let isFailure = true;
  try {
    const result = yield* body();
    isFailure = !result.ok;
    return result;
  } finally {
    settleCall(ctx, name, config, { epoch, isFailure });
  }
}

/** The first half of `throughBreaker`, for a server that cannot wait. Returns the epoch to settle the call in, or undefined if it is refused. */
export function admitCall(ctx: Context, name: string, config: BreakerConfig): number | undefined {
  return ctx.tableExists(CIRCUITS) ? askBreaker(ctx, name, config) : CLOSED_BREAKER.epoch;
}

function askBreaker(ctx: Context, name: string, config: BreakerConfig): number | undefined {
  const [isAdmitted, admitted] = admit(readBreaker(ctx, name), config, ctx.now());
  keep(ctx, name, admitted, config);
  return isAdmitted ? admitted.epoch : undefined;
}

export function settleCall(
  ctx: Context,
  name: string,
  config: BreakerConfig,
  call: { readonly epoch: number; readonly isFailure: boolean },
): void {
  if (ctx.tableExists(CIRCUITS))
    keep(ctx, name, settle(readBreaker(ctx, name), config, call, ctx.now()), config);
}

function readBreaker(ctx: Context, name: string): Breaker {
  return (ctx.tableGet(CIRCUITS, name) as Breaker | undefined) ?? CLOSED_BREAKER;
}

/** By name, until when a breaker counts as open. It changes only when called, so one that nobody tries again has to expire. */
const CIRCUIT_WATCH = "circuit_watch";
const RETRY_GRACE_US = 3_000_000;

/** To be called in the `init` of the root supervisor, on a node that asks for `openCircuits`. */
export function installCircuitWatch(ctx: Context): void {
  ctx.tableNew(CIRCUIT_WATCH, { access: "public" });
}

/** The names of this node's breakers that are open or half-open. */
export function openCircuits(ctx: Context): readonly string[] {
  const rows = ctx.tableEntries(CIRCUIT_WATCH);
  return rows.flatMap(([name, untilUs]) => (ctx.now() < Number(untilUs) ? String(name) : []));
}

function noteForWatch(ctx: Context, name: string, { phase, sinceUs }: Breaker, openUs: number): void {
  if (!ctx.tableExists(CIRCUIT_WATCH)) return;
  if (phase === "closed") ctx.tableDelete(CIRCUIT_WATCH, name);
  else ctx.tablePut(CIRCUIT_WATCH, name, sinceUs + openUs + RETRY_GRACE_US);
}

/** For observers. Undefined on a node without breakers. */
export function breakerOn(node: Node, name: string): Breaker | undefined {
  const rows = node.tables.get(CIRCUITS)?.rows;
  return rows && ((rows.get(name) as Breaker | undefined) ?? CLOSED_BREAKER);
}

function keep(ctx: Context, name: string, breaker: Breaker, { openUs }: BreakerConfig): void {
  const before = readBreaker(ctx, name);
  if (breaker === before) return;
  ctx.tablePut(CIRCUITS, name, breaker);
  if (breaker.phase !== "closed" || before.phase !== "closed") noteForWatch(ctx, name, breaker, openUs);
  if (breaker.phase === before.phase) return;
  if (breaker.phase === "open")
    reportError(ctx, "external_service_error", `${name} keeps failing, so its circuit is open`, {
      circuit: name,
      openUs,
    });
  if (breaker.phase === "open") record(ctx, "circuit.opened", { name, openUs });
  else record(ctx, breaker.phase === "closed" ? "circuit.closed" : "circuit.half_opened", { name });
}

/** An answer and its age, which is 0 unless it came from the cache. */
export type Answer = { readonly value: Term; readonly ageUs: number };

/** Errors that mean the service is unavailable. Only these fall back on a cached answer. */
const UNAVAILABLE: ReadonlySet<Term> = new Set([
  "circuit_open",
  "timeout",
  "noproc",
  "nodedown",
  "pool_timeout",
]);

/** Runs `body` and caches its answer under `key`. While the service is unavailable, returns the cached answer. */
export function* orLastAnswer(
  ctx: Context,
  key: string,
  body: () => Blocking<Result<Term, Term>>,
): Blocking<Result<Answer, Term>> {
  const result = yield* body();
  const hasTable = ctx.tableExists(ANSWERS);
  if (result.ok) {
    if (hasTable) ctx.tablePut(ANSWERS, key, [result.value, ctx.now()]);
    return { ok: true, value: { value: result.value, ageUs: 0 } };
  }
  const reason = Array.isArray(result.error) ? (result.error as readonly Term[])[0] : result.error;
  const kept = hasTable ? (ctx.tableGet(ANSWERS, key) as readonly [Term, number] | undefined) : undefined;
  if (kept === undefined || !UNAVAILABLE.has(reason as Term)) return result;
  return { ok: true, value: { value: kept[0], ageUs: ctx.now() - kept[1] } };
}
