/** Benchmarks of every service of the node, and of the cost of starting a task under a supervisor. */

import { ok } from "#beam/base/index.ts";
import {
  type Blocking,
  type Context,
  isBlocking,
  type Module,
  type Pid,
  receive,
  type Term,
} from "#beam/kernel/index.ts";
import { stopServer, taskAwait, taskSupervisor } from "#beam/otp/index.ts";
import { isFlagOn } from "#foundation/feature-flags/index.ts";
import { listEntries } from "#foundation/registry/index.ts";
import { pidOf } from "./fixtures.ts";
import { answersHealthCheck, BENCHMARKS, CLUSTER_SERVICES, SERVICE_OPERATIONS } from "./operations.ts";
import { concurrently, report, type SuiteOptions } from "./result.ts";
import { gate, summarize } from "./statistics.ts";

export const BARE_TASKS = "Bare spawn";
export const SUPERVISED_TASKS = "Supervised task";

const SAMPLES = 400;
const WARM_UP = 5;
/** More would share the delays of the same messages, and their samples would no longer be independent. */
const CLIENTS = 2;
/** Limits of the median. They catch a service that was slow already when its baseline was taken. */
const BUDGET_MS = { node: 1, cluster: 500 };

function* operate(ctx: Context, service: string): Blocking<boolean> {
  const operation = SERVICE_OPERATIONS.get(service);
  const result = operation === undefined ? answersHealthCheck(ctx, service) : operation(ctx);
  return (isBlocking(result) ? yield* result : result) as boolean;
}

/** In ms; null as soon as an operation fails. */
function* timings(
  ctx: Context,
  operation: () => Blocking<boolean>,
  warmUp: number,
  count: number,
): Blocking<number[] | null> {
  const taken: number[] = [];
  for (let i = 0; i < warmUp + count; i++) {
    const sinceUs = ctx.now();
    if (!(yield* operation())) return null;
    taken.push((ctx.now() - sinceUs) / 1_000);
  }
  return taken.slice(warmUp);
}

function client(ctx: Context, service: string, isStatistical: boolean): Blocking<number[] | null> {
  const [warmUp, count] = isStatistical ? [WARM_UP, SAMPLES / CLIENTS] : [0, 1];
  return timings(ctx, () => operate(ctx, service), warmUp, count);
}

/** A service without a baseline is compared with itself. */
function* benchmarkOne(
  ctx: Context,
  service: string,
  options: SuiteOptions,
  isStatistical: boolean,
): Blocking<undefined> {
  const { baselines } = options;
  const test = SERVICE_OPERATIONS.has(service) ? service : `${service} (health check only)`;
  const work = Array.from(
    { length: isStatistical ? CLIENTS : 1 },
    () => [BENCHMARKS, "client", [service, isStatistical]] as const,
  );
  const taken = yield* concurrently<number[] | null>(ctx, work);
  if (taken.includes(null)) return void report(ctx, { test, verdict: "failed", figures: {} });
  const budgetMs = CLUSTER_SERVICES.includes(service) ? BUDGET_MS.cluster : BUDGET_MS.node;
  const figures = { ...summarize((taken as number[][]).flat()), budgetMs };
  report(ctx, { test, verdict: gate(figures, baselines[test] ?? figures), figures });
}

function* benchmark(ctx: Context, options: SuiteOptions): Blocking<undefined> {
  const isStatistical = isFlagOn(ctx, "statistical_benchmarks");
  const listed = yield* listEntries(ctx, "services");
  if (!listed.ok) return void report(ctx, { test: "Service discovery", verdict: "failed", figures: {} });
  const services = listed.value.map(({ key }) => key);
  // These mostly wait for the network, so they run last and side by side.
  const slow = services.filter((name) => CLUSTER_SERVICES.includes(name));
  for (const service of services)
    if (!slow.includes(service)) yield* benchmarkOne(ctx, service, options, isStatistical);
  yield* concurrently(
    ctx,
    slow.map((service) => [BENCHMARKS, "benchmarkOne", [service, options, isStatistical]]),
  );
}

function* overhead(ctx: Context): Blocking<undefined> {
  const supervisor = pidOf(yield* taskSupervisor.startLink(ctx));
  function* bare(): Blocking<boolean> {
    ctx.spawn([BENCHMARKS, "answer", [ctx.self]]);
    return (yield* receive()) === true;
  }
  function* supervised(): Blocking<boolean> {
    const task = yield* taskSupervisor.asyncNolink(ctx, supervisor, [BENCHMARKS, "succeed", []]);
    return (yield* taskAwait(ctx, task)) === true;
  }
  for (const [test, operation] of [
    [BARE_TASKS, bare],
    [SUPERVISED_TASKS, supervised],
  ] as const) {
    const taken = yield* timings(ctx, operation, 0, SAMPLES);
    report(ctx, {
      test,
      verdict: taken === null ? "failed" : "passed",
      figures: taken === null ? {} : summarize(taken),
    });
  }
  yield* stopServer(ctx, supervisor);
}

export const benchmarks: Module = {
  name: BENCHMARKS,
  functions: {
    benchmark,
    benchmarkOne,
    client,
    overhead,
    answer: (ctx: Context, to: Pid) => ctx.send(to, true),
    echo: (_ctx: Context, value: Term) => ok(value),
    succeed: () => true,
  },
};
