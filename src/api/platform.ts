/**
 * The entry point `mabeam-live/platform`: `definePlatform`, and what the processes of its features can ask of the platform.
 * In the examples, code after "In a process on the platform" runs in a service of a one-node platform that has started.
 *
 * The circuit breaker, pool and rate limiter fit into any scenario. Each has a module for a scenario's `modules`, a child
 * for its supervision tree, and functions that processes call.
 */

import * as breaker from "#foundation/circuit-breaker/index.ts";
import * as pool from "#foundation/pool/index.ts";
import * as limiter from "#foundation/rate-limiter/index.ts";
import type { Module } from "./processes.ts";

export { listAgents, propose, readMetric, sendToAgent, sendToSelf } from "./agents.ts";
export { readConfig, readParameter, writeConfig } from "./configuration.ts";
export { definePlatform } from "./define-platform.ts";

export { emitAgentEvent, queryEvents, recordMetric, recordOutcome } from "./events.ts";
export { acquireLock, addToCounter, awaitBarrier, readCounter, releaseLock } from "./primitives.ts";
export { proposeVariableChange } from "./proposals.ts";
export { readVariable } from "./read-variable.ts";
export { lookup, type PlatformResult, runInBackground, withServiceFallback } from "./services.ts";

/**
 * The code that `circuitChild` starts.
 *
 * @example
 * const scenario = defineScenario({ id: "demo", modules: [circuitModule], children: [circuitChild()] });
 * (await runScenario(scenario, { faults: "at 1 s: kill n1:circuit_breakers" })).skipped; // => []
 */
export const circuitModule: Module = breaker.circuitModule;

/**
 * The process that owns the state of a node's circuit breakers. Without it, calls pass unguarded.
 *
 * @example
 * const modules = [circuitModule];
 * const children = [circuitChild()];
 * // In a process:
 * ctx.whereis("circuit_breakers") !== undefined; // => true
 */
export const circuitChild: typeof breaker.circuitChild = breaker.circuitChild;

/**
 * Runs `body` unless the named breaker is open. It opens after `failuresMax` failures within `windowUs`, refuses for
 * `openUs`, and closes again once `trials` trial calls have succeeded.
 *
 * @example
 * const modules = [circuitModule];
 * const children = [circuitChild()];
 * const config = { failuresMax: 1, windowUs: 1_000_000, openUs: 5_000_000, trials: 1 };
 * // In a process:
 * const ask = () => throughBreaker(ctx, "reviews", config, () => tryCall(ctx, "reviews", "get"));
 * yield* ask(); // => { ok: false, error: "noproc" }
 * yield* ask(); // => { ok: false, error: "circuit_open" }
 */
export const throughBreaker: typeof breaker.throughBreaker = breaker.throughBreaker;

/**
 * Runs `body` and caches its answer under a key. While the service is unavailable, it gives the cached answer and its age.
 *
 * @example
 * const modules = [circuitModule];
 * const children = [circuitChild()];
 * // In a process:
 * yield* orLastAnswer(ctx, "count", () => tryCall(ctx, "counter", "get"));
 * const stale = yield* orLastAnswer(ctx, "count", () => tryCall(ctx, "nobody", "get"));
 * stale.ok && stale.value.value; // => 0
 */
export const orLastAnswer: typeof breaker.orLastAnswer = breaker.orLastAnswer;

/**
 * The code that `poolChild` starts.
 *
 * @example
 * const scenario = defineScenario({ id: "demo", modules: [poolModule], children: [poolChild("db", { size: 2 })] });
 * (await runScenario(scenario, { faults: "at 1 s: kill n1:db" })).skipped; // => []
 */
export const poolModule: Module = pool.poolModule;

/**
 * A pool of `size` slots under a local name. It may add `overflowMax` more while all are taken.
 *
 * @example
 * const modules = [poolModule];
 * const children = [poolChild("db", { size: 2, overflowMax: 1 })];
 * // In a process:
 * yield* withSlot(ctx, "db", 1_000, () => tryCall(ctx, "counter", "get")); // => { ok: true, value: 0 }
 */
export const poolChild: typeof pool.poolChild = pool.poolChild;

/**
 * Waits up to `timeoutUs` for a slot and runs `body` in the caller. The slot returns when `body` ends or the caller dies.
 *
 * @example
 * const modules = [poolModule];
 * const children = [poolChild("db", { size: 1 })];
 * // In a process:
 * const query = () => withSlot(ctx, "db", 1_000, () => tryCall(ctx, "counter", "get"));
 * yield* query(); // => { ok: true, value: 0 }
 * yield* withSlot(ctx, "db", 1_000, query); // => { ok: false, error: "pool_timeout" }
 */
export const withSlot: typeof pool.withSlot = pool.withSlot;

/**
 * The code that `rateLimiterChild` starts.
 *
 * @example
 * const scenario = defineScenario({ id: "demo", modules: [rateLimiterModule], children: [rateLimiterChild()] });
 * (await runScenario(scenario, { faults: "at 1 s: kill n1:rate_limits" })).skipped; // => []
 */
export const rateLimiterModule: Module = limiter.rateLimiterModule;

/**
 * The process that owns the counts of a node's rate limits. Without it, nothing is limited.
 *
 * @example
 * const modules = [rateLimiterModule];
 * const children = [rateLimiterChild()];
 * // In a process:
 * checkRate(ctx, "search", { calls: 0, windowUs: 1_000 }).isAllowed; // => false
 */
export const rateLimiterChild: typeof limiter.rateLimiterChild = limiter.rateLimiterChild;

/**
 * Counts one call under a key if the limit allows it, and otherwise says when to retry. The policy is "tokenBucket"
 * (the default), "slidingLog" or "fixedWindow".
 *
 * @example
 * const modules = [rateLimiterModule];
 * const children = [rateLimiterChild()];
 * const limit = { calls: 1, windowUs: 1_000_000 };
 * // In a process:
 * checkRate(ctx, "user_7", limit, "slidingLog"); // => { isAllowed: true }
 * checkRate(ctx, "user_7", limit, "slidingLog"); // => { isAllowed: false, retryInUs: 1_000_000 }
 */
export const checkRate: typeof limiter.checkRate = limiter.checkRate;
