/** Runs a search for good values round by round, wherever its jobs run. The result depends only on the plan. */

import type { ExperimentOutcome } from "#analysis/experiments/order.ts";
import { searchSteps } from "#analysis/experiments/search.ts";
import type { SearchJob, SearchPlan, SearchRun, SearchState } from "#analysis/experiments/search-types.ts";
import { sweepRunOf } from "#analysis/experiments/sweep-runs.ts";
import type { Result } from "#beam/base/index.ts";

/** Runs the jobs of one round, in any order, and calls `hear` for each. */
export type RunRound = (
  jobs: readonly SearchJob[],
  hear: (job: SearchJob, reply: Result<ExperimentOutcome>) => void,
) => Promise<unknown>;

/** Once `signal` aborts, the search ends at once, with the runs that have finished. */
export async function runSearch(
  plan: SearchPlan,
  runRound: RunRound,
  onState: (state: SearchState) => void = () => undefined,
  signal?: AbortSignal,
): Promise<SearchState> {
  const runs: SearchRun[] = [];
  let state: SearchState = { runs: [], stage: "search", ranges: null, didAgentsHarm: false };
  const update = (change: Partial<SearchState>): void => {
    state = { ...state, ...change };
    onState(state);
  };
  const aborted = new Promise((resolve) => signal?.addEventListener("abort", resolve));
  for (const jobs of searchSteps(plan, runs, update)) {
    if (signal?.aborted) return state;
    if (jobs.length === 0) continue;
    const finished = new Map<SearchJob, SearchRun>();
    const inOrder = (): readonly SearchRun[] => jobs.flatMap((job) => finished.get(job) ?? []);
    const round = runRound(jobs, (job, reply) => {
      if (signal?.aborted) return;
      finished.set(job, { ...job, ...sweepRunOf(job, reply) });
      update({ runs: [...runs, ...inOrder()] });
    });
    await Promise.race([round, aborted]);
    if (finished.size < jobs.length) return state;
    runs.push(...inOrder());
  }
  update({ stage: "done" });
  return state;
}
