/** The platform's test suites, and how a suite reports to the runner of its node. */

import { type Blocking, type Context, type Mfa, receiveWithin, type Term } from "#beam/kernel/index.ts";
import { taskAsync, taskAwait } from "#beam/otp/index.ts";

/** Module and registered name. */
export const TEST_RUNNER = "test_runner";

export const SUITES = ["integration", "waiting", "fixture", "leak", "benchmark", "overhead"] as const;
export type Suite = (typeof SUITES)[number];

/** What the runner gives each suite. */
export type SuiteOptions = {
  /** By service: the figures of its first benchmark that passed. */
  readonly baselines: Readonly<Record<string, Outcome["figures"]>>;
};

export type Outcome = {
  readonly test: string;
  readonly verdict: "passed" | "failed" | "inconclusive";
  /** Names end in their unit, unless they are counts. */
  readonly figures: Readonly<Record<string, number>>;
};

export type TestResult = Outcome & {
  readonly suite: Suite;
  /** Counts the suites that this runner has started, from 1. */
  readonly run: number;
  readonly atUs: number;
};

export function report(ctx: Context, outcome: Outcome): void {
  ctx.send(TEST_RUNNER, ["outcome", outcome]);
}

export function sleep(us: number): Blocking<unknown> {
  return receiveWithin(us, () => false);
}

/** Runs the functions in linked tasks. Each must have time-outs of its own. */
export function* concurrently<T>(ctx: Context, work: readonly Mfa[]): Blocking<T[]> {
  const results: Term[] = [];
  for (const task of work.map((one) => taskAsync(ctx, one, "test")))
    results.push(yield* taskAwait(ctx, task, Number.POSITIVE_INFINITY));
  return results as T[];
}
