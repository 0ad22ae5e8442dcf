/** Runs one test under one seed after another, until one does not pass. The main thread and the workers share it. */

import { messageOf } from "#api/node/subcommand.ts";
import type { Leftovers } from "#elixir/diagnosis/report.ts";
import {
  placeKeyOf,
  type TestRun,
  type TestSuite,
  type UnsupportedUse,
  watchLeftovers,
} from "#elixir/index.ts";

export interface Search {
  readonly firstSeed: number;
  readonly seeds: number;
  /** The steps that one run may take. */
  readonly budget: number;
}

/** Plain data, and a function of the test and the `Search`, apart from `wallMs`. */
export interface Outcome {
  readonly status: "passed" | "failed" | "unsupported" | "unfinished";
  readonly runs: number;
  /** That of the last run. */
  readonly seed: number;
  /** ExUnit's report of a failure. */
  readonly message?: string;
  /** How many nodes the failing run has started. */
  readonly peers?: number;
  /** The simulator itself has thrown, so another run would only throw again. */
  readonly isCrash?: boolean;
  readonly unsupported?: readonly UnsupportedUse[];
  readonly stoppedAt?: TestRun["stoppedAt"];
  /** It has passed under fewer seeds than were asked for, because its runs are long. */
  readonly hasFewerSeeds?: boolean;
  /** What outlived it under the first seed. */
  readonly leaks?: Leftovers;
  /** What it printed under the seed that did not pass, or else under the first. */
  readonly output: string;
  readonly wallMs: number;
}

export type Verdict = Pick<
  Outcome,
  "status" | "message" | "peers" | "isCrash" | "unsupported" | "stoppedAt" | "output"
>;

/** The runs of a test may take a quarter of the budget in all, and more in proportion with over 100 seeds. */
const allowanceOf = ({ seeds, budget }: Search): number => (Math.max(100, seeds) * budget) / 400;

/** A failure is most likely the consequence if the test has reached something unsupported, or a process has died of it while loading. */
export function verdictOf(run: TestRun): Verdict {
  const { failure, isOverBudget, stoppedAt, output } = run;
  const unsupported =
    run.unsupported.length === 0 && failure !== undefined ? run.loading.fatal : run.unsupported;
  if (unsupported.length > 0) return { status: "unsupported", unsupported, output };
  if (failure !== undefined) return { status: "failed", message: failure, peers: run.peers, output };
  return isOverBudget ? { status: "unfinished", stoppedAt, output } : { status: "passed", output };
}

function crashOf(error: unknown): Verdict {
  const cause = error instanceof Error ? (error.stack ?? error.message) : messageOf(error);
  const message = `** (simulator) the simulator failed, which is no fault of the test\n${cause}\n`;
  return { status: "failed", message, isCrash: true, output: "" };
}

/** `number` counts from 1. `onRun` is called after each run. */
export function searchTest(suite: TestSuite, number: number, search: Search, onRun?: () => void): Outcome {
  const { firstSeed, seeds, budget } = search;
  const startedMs = performance.now();
  let runs = 1;
  let leaks: Leftovers | undefined;
  const ending = (verdict: Verdict & Pick<Outcome, "hasFewerSeeds">): Outcome => ({
    ...verdict,
    ...(leaks && { leaks }),
    runs,
    seed: firstSeed + runs - 1,
    wallMs: performance.now() - startedMs,
  });
  try {
    const { observe, leftovers } = watchLeftovers();
    const first = suite.run(number, firstSeed, { budget, observe });
    if (verdictOf(first).status === "passed") leaks = leftovers();
    // What loading reaches under the first seed has its own entry in the report.
    const reported = new Set(first.loading.unsupported.map(placeKeyOf));
    let [verdict, steps] = [verdictOf(first), first.steps];
    while (verdict.status === "passed" && first.dependsOnSeed && runs < seeds) {
      if (steps > allowanceOf(search)) return ending({ ...verdictOf(first), hasFewerSeeds: true });
      onRun?.();
      const run = suite.run(number, firstSeed + runs++, { budget });
      const unreported = run.loading.unsupported.filter((use) => !reported.has(placeKeyOf(use)));
      verdict = verdictOf(unreported.length > 0 ? { ...run, unsupported: unreported } : run);
      steps += run.steps;
    }
    return ending(verdict.status === "passed" ? verdictOf(first) : verdict);
  } catch (error) {
    if (process.env["MABEAM_DEBUG"] !== undefined) throw error;
    return ending(crashOf(error));
  }
}
