/**
 * The simulated outside service that agents load their examples from, and the guard around it.
 *
 * No process carries rows in its state, so a load delivers the right to read further rows of the agent's shard.
 */

import { err, ok, type Result } from "#beam/base/index.ts";
import {
  type Blocking,
  type Context,
  type Module,
  type Pid,
  receiveWithin,
  type Term,
} from "#beam/kernel/index.ts";
import { flagValue } from "#foundation/feature-flags/index.ts";
import { afterRateCheck, type GuardConfig } from "#foundation/guard/index.ts";
import { withSlot } from "#foundation/pool/index.ts";
import { checkRate } from "#foundation/rate-limiter/index.ts";
import { shouldBypass } from "#foundation/service/index.ts";
import { hotCall, type Operation } from "./hot-call.ts";
import { DATA_ERROR_PERCENT, DATA_LATENCY_MS, DATA_POOL, DATA_SERVICE, USUAL_LATENCY_MS } from "./names.ts";

const FETCH_TIMEOUT_US = 1_000_000;

const GUARD: GuardConfig = {
  name: DATA_SERVICE,
  limit: { calls: 40, windowUs: 1_000_000 },
  breaker: {
    failuresMax: 10,
    windowUs: 10_000_000,
    openUs: 3_000_000,
    trials: 1,
    errorRate: { percent: 50, callsMin: 4 },
  },
  pool: DATA_POOL,
  poolTimeoutUs: 500_000,
};

export const LOAD_TIMEOUT_US = GUARD.poolTimeoutUs + FETCH_TIMEOUT_US;

/** For how many tasks examples were delivered. */
type Loaded = Result<number, Term>;

export const FETCH: Operation<number, Loaded> = {
  id: "pool_checkout",
  *run(ctx, tasks): Blocking<Loaded> {
    const latencyUs = 1_000 * Number(flagValue(ctx, DATA_LATENCY_MS) ?? USUAL_LATENCY_MS);
    yield* receiveWithin(Math.min(latencyUs, FETCH_TIMEOUT_US), () => false);
    if (latencyUs > FETCH_TIMEOUT_US) return err("timeout");
    const isFailing =
      ctx.drawBetween(DATA_SERVICE, 1, 100) <= Number(flagValue(ctx, DATA_ERROR_PERCENT) ?? 0);
    return isFailing ? err("service_error") : ok(tasks);
  },
};

export const CHECK_RATE: Operation<null, boolean> = {
  id: "limiter_table",
  run: (ctx) => checkRate(ctx, GUARD.name, GUARD.limit).isAllowed,
};

function* load(ctx: Context, tasks: number): Blocking<Loaded> {
  const allowed = yield* hotCall(ctx, CHECK_RATE, null, { timeoutUs: GUARD.poolTimeoutUs });
  if (!allowed.ok) return allowed;
  return yield* afterRateCheck(ctx, GUARD, allowed.value, function* () {
    const fetch = () => FETCH.run(ctx, tasks) as Blocking<Loaded>;
    // Without its pool the service is still protected by the limiter and the breaker.
    if (shouldBypass(ctx, GUARD.pool)) return yield* fetch();
    const cure = () => withSlot(ctx, GUARD.pool, GUARD.poolTimeoutUs, fetch);
    const fetched = yield* hotCall(ctx, FETCH, tasks, { timeoutUs: LOAD_TIMEOUT_US, cure });
    return fetched.ok ? fetched.value : fetched;
  });
}

/** Tag of `[DIRECT_LOAD, tasks]`, the result of a load that did not go through Comms. */
export const DIRECT_LOAD = "direct_load";

function* loadFor(ctx: Context, tasks: number, agent: Pid): Blocking<void> {
  const loaded = yield* load(ctx, tasks);
  if (loaded.ok) ctx.send(agent, [DIRECT_LOAD, loaded.value]);
}

/** `load(tasks)` waits, so an agent has a helper of Comms run it. */
export const dataServiceModule: Module = {
  name: DATA_SERVICE,
  functions: { load: load as never, [DIRECT_LOAD]: loadFor as never },
};
