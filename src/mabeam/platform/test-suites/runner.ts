/** The test runner of a node: idle until a user asks for a suite, then runs one suite at a time and keeps the results. */

import { type Context, emit, isTagged, type Module, type Pid, type Term } from "#beam/kernel/index.ts";
import { defineServer, noreply, started } from "#beam/otp/index.ts";
import { benchmarks } from "./benchmarks.ts";
import { fixtureServer, fixtureTests } from "./fixtures.ts";
import { leakTests } from "./leaks.ts";
import { QUEUE_MAX } from "./read-tests.ts";
import {
  type Outcome,
  SUITES,
  type Suite,
  type SuiteOptions,
  TEST_RUNNER,
  type TestResult,
} from "./result.ts";
import { waitingTests } from "./waiting.ts";

const RESULTS_KEPT = 100;

/** Each has a function with the name of the suite. */
const MODULE_OF: Readonly<Record<Suite, Module>> = {
  integration: waitingTests,
  waiting: waitingTests,
  fixture: fixtureTests,
  leak: leakTests,
  benchmark: benchmarks,
  overhead: benchmarks,
};

type RunnerState = SuiteOptions & {
  /** The first is running, in the process `pid`. */
  readonly queue: readonly Suite[];
  readonly pid: Pid | null;
  readonly runs: number;
  readonly results: readonly TestResult[];
};

function startNext(ctx: Context, state: RunnerState): RunnerState {
  const [suite] = state.queue;
  if (suite === undefined || state.pid !== null) return state;
  const options = { link: true, label: `${suite} tests` };
  const { baselines } = state;
  const pid = ctx.spawn([MODULE_OF[suite].name, suite, [{ baselines }]], options);
  return { ...state, pid, runs: state.runs + 1 };
}

function withOutcome(ctx: Context, state: RunnerState, outcome: Outcome): RunnerState {
  const [suite] = state.queue;
  if (suite === undefined) return state;
  const { test, verdict, figures } = outcome;
  emit(ctx, "test.finished", { suite, test, verdict });
  const result = { ...outcome, suite, run: state.runs, atUs: ctx.now() };
  const isBaseline = suite === "benchmark" && verdict === "passed";
  return {
    ...state,
    results: [...state.results, result].slice(-RESULTS_KEPT),
    baselines: isBaseline ? { [test]: figures, ...state.baselines } : state.baselines,
  };
}

function handle(ctx: Context, message: Term, state: RunnerState): RunnerState {
  if (isTagged(message, "outcome")) return withOutcome(ctx, state, message[1] as Outcome);
  if (isTagged(message, "run")) {
    const asked = SUITES.filter((suite) => suite === message[1]);
    return startNext(ctx, { ...state, queue: [...state.queue, ...asked].slice(0, QUEUE_MAX) });
  }
  if (!isTagged(message, "EXIT") || message[1] !== state.pid) return state;
  const crash: Outcome = { test: "The suite runs to its end", verdict: "failed", figures: {} };
  const ended = message[2] === "normal" ? state : withOutcome(ctx, state, crash);
  return startNext(ctx, { ...ended, queue: state.queue.slice(1), pid: null });
}

const runner = defineServer<RunnerState>(TEST_RUNNER, {
  init(ctx) {
    ctx.trapExit(true);
    return started({ queue: [], pid: null, runs: 0, results: [], baselines: {} });
  },
  handleInfo: (ctx, message, state) => noreply(handle(ctx, message, state)),
});

export const TEST_MODULES: readonly Module[] = [runner, fixtureServer, ...new Set(Object.values(MODULE_OF))];
