/** What the experiments on the platform's test suites share. */

import { sum } from "#beam/numeric/index.ts";
import type { Parameters } from "#beam/world/scenario.ts";
import { readTests, type Suite, type TestResult } from "#mabeam/platform/index.ts";
import type { ObservedRun } from "../criteria/criterion.ts";

/** The agents train slowly, because these experiments are about the services under them. */
export const QUIET_CLUSTER: Parameters = {
  nodes: 3,
  agentsPerNode: 1,
  trialEveryTasks: 0,
  taskEveryMs: 4_000,
};

export function resultsOf({ run }: ObservedRun, suite: Suite): readonly TestResult[] {
  return run.world.nodes.flatMap((node) => readTests(node).results).filter((one) => one.suite === suite);
}

/** Null if there is no result, or one lacks the figure. */
export function totalOf(results: readonly TestResult[], figure: string): number | null {
  const values = results.map(({ figures }) => figures[figure] ?? Number.NaN);
  const total = sum(values);
  return results.length === 0 || Number.isNaN(total) ? null : total;
}

export function ratio(part: number | null, whole: number | null, scale = 1): number | null {
  return part === null || whole === null || whole === 0 ? null : (scale * part) / whole;
}
