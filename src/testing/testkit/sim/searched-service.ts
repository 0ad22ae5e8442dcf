/** Searches a service of `fixtures/tuning/services` for good values, as `measure --search` does under an empty plan. */

import type { TrialOrder, TrialOutcome } from "#analysis/experiments/order.ts";
import { answerSearch } from "#analysis/experiments/search-answer.ts";
import { planSearch } from "#analysis/experiments/search-plan.ts";
import { readSearchSpace } from "#analysis/experiments/search-space.ts";
import type { SearchAnswer } from "#analysis/experiments/search-types.ts";
import { openTrial } from "#analysis/experiments/trial.ts";
import { orThrow, settingsOf } from "#api/options.ts";
import { ok, SECOND_US } from "#beam/base/index.ts";
import { runSearch } from "#worker/run-search.ts";
import { LITTLE_TRAINING, openService } from "./tuned-service.ts";

interface SearchOptions {
  readonly service: string;
  readonly seed: number;
  readonly seconds: number;
}

export interface SearchedService {
  readonly answer: SearchAnswer;
  /** The runs of the search and its confirmation, and the most that are allowed. */
  readonly runs: number;
  readonly budget: number;
  /** For each unused seed, whether the advice lost no more requests than no tuning, beyond a tenth or 50. */
  readonly isHarmless: readonly boolean[];
}

export async function runServiceTrial(job: {
  readonly service: string;
  readonly order: TrialOrder;
}): Promise<TrialOutcome> {
  const { service, order } = job;
  const { scenario, resources = {} } = settingsOf(await openService(service, order.parameters), order);
  const trial = orThrow(openTrial(scenario, order, resources));
  while (trial.advance());
  return trial.outcome();
}

/** `run` may hand the trials to other threads. */
export async function searchService(
  { service, seed, seconds }: SearchOptions,
  run: typeof runServiceTrial = runServiceTrial,
): Promise<SearchedService> {
  const parameters = LITTLE_TRAINING;
  const { scenario, resources = {} } = settingsOf(await openService(service, parameters), {
    seed,
    parameters,
  });
  const request = {
    scenario: scenario.id,
    parameters,
    defects: [],
    inputs: [],
    untilUs: seconds * SECOND_US,
  };
  const space = orThrow(readSearchSpace(scenario, parameters, resources));
  const plan = orThrow(planSearch(space, { ...request, seed, comparisonSeeds: 3, hasPlan: true }));
  const state = await runSearch(plan, (jobs, hear) =>
    Promise.all(jobs.map(async (job) => hear(job, ok(await run({ service, order: job.order }))))),
  );
  const answer = answerSearch(plan, state);
  const [untuned, , , advised] = answer.comparison.map(({ trials }) => trials);
  const isHarmless = plan.seeds.comparison.map((_, at) => {
    const [without, own] = [untuned?.[at]?.bad ?? 0, advised?.[at]];
    return (
      own !== undefined &&
      own.verdict !== "unusable" &&
      (own.bad ?? 0) <= without + Math.max(50, without / 10)
    );
  });
  const runs = state.runs.filter(({ stage }) => stage !== "comparison").length;
  return { answer, runs, budget: plan.budget, isHarmless };
}
