/**
 * true-tests: one test, repeated. It starts a service, waits for it, and asserts that it is ready. On n1 the test sleeps for a
 * fixed time; on n2 it waits for a message; on n3 it does too, but the service has become slower; on n4 the test does not stop
 * the service afterwards. Which of them can be trusted?
 */

import { summaryIn } from "#analysis/catalog.ts";
import {
  type Blocking,
  type Context,
  isTagged,
  type Module,
  type Pid,
  receiveWithin,
} from "#beam/kernel/index.ts";
import { sampleDurationUs, sum } from "#beam/numeric/index.ts";
import {
  type ChildSpec,
  call,
  defineServer,
  defineSupervisor,
  noreply,
  PLATFORM_MODULES,
  reply,
  started,
  startLink,
  stopServer,
} from "#beam/otp/index.ts";
import { intensityKept, permanentChildrenRun } from "#beam/world/checkers/supervision/index.ts";
import { ROOT } from "#beam/world/root.ts";
import type { ParameterSpec, ParametersOf, Scenario, ScenarioChart } from "#beam/world/scenario.ts";
import { manifest } from "../manifest.ts";
import { measureSleeps, type Plan, SERVICE, TESTER, type Tester, testerOf } from "../model/tester.ts";

const WAYS = ["sleeps", "is told", "is told, slower service", "leaves things behind"] as const;

const MS_US = 1_000;
const PAUSE_US = 5 * MS_US;
const PATIENCE_US = 5_000_000;
/** The time until the service is ready. A few starts take several times the median. */
const READY = { kind: "lognormal", median: 20 * MS_US, sigma: 0.6 } as const;
const FEW = 10;
const MANY = 200;

/** Starts at once but becomes ready later, like a service that has to fetch something first. Then it notifies its starter. */
const service = defineServer<boolean>(SERVICE, {
  init(ctx: Context, slowness: number) {
    const us = sampleDurationUs(READY, { nextUint32: () => ctx.draw("ready") });
    ctx.sendAfter(Math.round(us * slowness), ctx.self, "fetched");
    return started(false);
  },
  handleInfo(ctx, message, isReady) {
    if (message !== "fetched") return noreply(isReady);
    const starter = ctx.parent();
    if (starter !== undefined) ctx.send(starter, ["ready", ctx.self]);
    return noreply(true);
  },
  handleCall: (_ctx, _request, _from, isReady) => reply(isReady, isReady),
});

const tester = defineServer<Tester>(TESTER, {
  init(ctx, plan: Plan) {
    ctx.sendAfter(PAUSE_US, ctx.self, "test");
    return started({ plan, tests: 0, failed: 0, left: 0, tookUs: [] });
  },
  *handleInfo(ctx, message, state) {
    // Ignores a ready message that arrives after a sleeping test has already checked.
    if (message !== "test") return noreply(state);
    const { plan, tests, failed, left, tookUs } = state;
    const sinceUs = ctx.now();
    const hasPassed = yield* test(ctx, plan);
    const took = [...tookUs.slice(1 - MANY), ctx.now() - sinceUs];
    ctx.sendAfter(PAUSE_US, ctx.self, "test");
    return noreply({
      plan,
      tests: tests + 1,
      failed: failed + (hasPassed ? 0 : 1),
      left: left + (plan.cleansUp ? 0 : 1),
      tookUs: took,
    });
  },
});

function* test(ctx: Context, { sleepUs, slowness, cleansUp }: Plan): Blocking<boolean> {
  const begun = yield* startLink(ctx, SERVICE, slowness);
  if (!isTagged(begun, "ok")) return false;
  const pid = begun[1] as Pid;
  if (sleepUs === null)
    yield* receiveWithin(PATIENCE_US, (news) => isTagged(news, "ready") && news[1] === pid);
  else yield* receiveWithin(sleepUs, () => false);
  const isReady = yield* call(ctx, pid, "is_ready");
  if (cleansUp) yield* stopServer(ctx, pid);
  return isReady === true;
}

const testsRoot = defineSupervisor("tests_root", (_ctx, plan: Plan) => {
  const start: ChildSpec["start"] = ["gen_server", "start_link", [TESTER, plan, { name: TESTER }]];
  return ["ok", [{ strategy: "one_for_one" }, [{ id: TESTER, start }]]];
});

/** A chart with one line per test style. It is empty until all have a value, so that each keeps its colour in all charts. */
function eachWay(pick: (state: Tester) => number | undefined): ScenarioChart["read"] {
  return (nodes) => {
    const values = nodes.map((node) => {
      const state = testerOf(node);
      return state === undefined || state.tests === 0 ? undefined : pick(state);
    });
    if (values.includes(undefined)) return {};
    return Object.fromEntries(WAYS.map((way, node) => [way, values[node] as number]));
  };
}

/** The mean duration of the last `count` tests in ms; undefined until that many have run. */
function meanOfLast(count: number): (state: Tester) => number | undefined {
  return ({ tookUs }) => (tookUs.length < count ? undefined : sum(tookUs.slice(-count)) / count / MS_US);
}

const CHARTS: readonly ScenarioChart[] = [
  {
    id: "failed",
    title: "Spurious failure rate",
    unit: "%",
    kind: "level",
    better: "lower",
    read: eachWay(({ tests, failed }) => (100 * failed) / tests),
  },
  {
    id: "ten",
    title: `Test duration, mean of the last ${FEW}`,
    unit: "ms",
    kind: "level",
    better: "lower",
    read: eachWay(meanOfLast(FEW)),
  },
  {
    id: "two-hundred",
    title: `Test duration, mean of the last ${MANY}`,
    unit: "ms",
    kind: "level",
    better: "lower",
    read: eachWay(meanOfLast(MANY)),
  },
  {
    id: "left",
    title: "Leaked processes",
    unit: "",
    kind: "level",
    better: "lower",
    read: eachWay(({ left }) => left),
  },
];

const MODULES: readonly Module[] = [...PLATFORM_MODULES, ROOT, testsRoot, tester, service];

const PARAMETERS = [
  { name: "sleepMs", title: "Sleep of the test on n1 (ms)", initial: 50, min: 0, max: 2_000 },
  { name: "slowerPercent", title: "Slowdown of the service on n3 (%)", initial: 20, min: 0, max: 500 },
] as const satisfies readonly ParameterSpec[];

export type TrueTestsParameters = ParametersOf<typeof PARAMETERS>;

export const trueTests: Scenario<TrueTestsParameters> = {
  ...summaryIn(manifest, "true-tests"),
  nodes: WAYS.length,
  link: { latencyUs: { kind: "constant", value: 1_000 }, minUs: 1_000, lossPpm: 0 },
  schedulers: 4,
  handlerCostUs: 20,
  parameters: PARAMETERS,
  resources: [],
  charts: CHARTS,
  measure: measureSleeps,
  // The orphan checker is left out, because a test starts its service without a supervisor.
  checkers: [permanentChildrenRun, intensityKept],
  code: () => MODULES,
  boot(node, { sleepMs, slowerPercent }) {
    const way = WAYS[node];
    const plan: Plan = {
      sleepUs: way === "sleeps" ? Number(sleepMs) * MS_US : null,
      slowness: way === "is told, slower service" ? 1 + Number(slowerPercent) / 100 : 1,
      cleansUp: way !== "leaves things behind",
    };
    return ["root", "start", ["tests_root", plan]];
  },
};
