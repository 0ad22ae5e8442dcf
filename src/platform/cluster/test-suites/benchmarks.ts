/** Benchmarks of every service of the node, and of the cost of starting a task under a supervisor. */

import {
  type Blocking,
  type Context,
  type Module,
  type Pid,
  receive,
  receiveWithin,
  TIMEOUT,
} from "../../../engine/kernel/index.ts";
import { stopServer, taskAwait, taskSupervisor } from "../../../engine/otp/index.ts";
import { CONSENSUS, readCurrent } from "../../foundation/consensus/index.ts";
import { isFlagOn } from "../../foundation/feature-flags/index.ts";
import {
  listEntries,
  PROCESS_REGISTRY,
  register,
  unregister,
} from "../../foundation/process-registry/index.ts";
import { tellService } from "../../foundation/service/index.ts";
import { pidOf } from "./fixtures.ts";
import { concurrently, report } from "./result.ts";
import { type Figures, gate, summarize } from "./statistics.ts";

export const BARE_TASKS = "Bare spawn";
export const SUPERVISED_TASKS = "Supervised task";

const BENCHMARKS = "benchmarks";
const SAMPLES = 400;
const WARM_UP = 5;
/** More would share the delays of the same messages, and their samples would no longer be independent. */
const CLIENTS = 2;
const TIMEOUT_US = 1_000_000;

/** One operation without a lasting effect. Where a service has none, that is its health check. False if it failed. */
function* operate(ctx: Context, service: string): Blocking<boolean> {
  if (service === CONSENSUS)
    return (yield* readCurrent(ctx, { by: "read_index", timeoutUs: TIMEOUT_US }))[0] === "ok";
  if (service === PROCESS_REGISTRY) {
    const [namespace, key] = [BENCHMARKS, ctx.self.toString()];
    return (yield* register(ctx, { namespace, key })).ok && (yield* unregister(ctx, namespace, key)).ok;
  }
  tellService(ctx, service, ["health", ctx.self]);
  return (yield* receiveWithin(TIMEOUT_US)) !== TIMEOUT;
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

function client(ctx: Context, service: string, warmUp: number, count: number): Blocking<number[] | null> {
  return timings(ctx, () => operate(ctx, service), warmUp, count);
}

/** A service without a baseline is compared with itself. */
function* benchmark(ctx: Context, baselines: Readonly<Record<string, Figures>>): Blocking<undefined> {
  const [clients, warmUp, count] = isFlagOn(ctx, "statistical_benchmarks")
    ? [CLIENTS, WARM_UP, SAMPLES / CLIENTS]
    : [1, 0, 1];
  const services = yield* listEntries(ctx, "services");
  if (!services.ok) report(ctx, { test: "Service discovery", verdict: "failed", figures: {} });
  for (const { key: test } of services.ok ? services.value : []) {
    const work = Array.from(
      { length: clients },
      () => [BENCHMARKS, "client", [test, warmUp, count]] as const,
    );
    const taken = yield* concurrently<number[] | null>(ctx, work);
    if (taken.includes(null)) report(ctx, { test, verdict: "failed", figures: {} });
    else {
      const figures = summarize((taken as number[][]).flat());
      report(ctx, { test, verdict: gate(figures, baselines[test] ?? figures), figures });
    }
  }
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
    client,
    overhead,
    answer: (ctx: Context, to: Pid) => ctx.send(to, true),
    succeed: () => true,
  },
};
