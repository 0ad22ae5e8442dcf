/** The searches of `optimise`, one for each sampler and seed: in this thread, or on workers. */

import type { NatsServer } from "#api/node/nats-options.ts";
import { startProgress } from "#api/node/progress.ts";
import { messageOf } from "#api/node/subcommand.ts";
import { FatalCodeError } from "#api/user-code/code-error.ts";
import { ensure } from "#beam/base/index.ts";
import {
  type Found,
  OBJECTIVES,
  type Objective,
  type Point,
  SAMPLERS,
  type Sampler,
  search,
} from "#ml/samplers/index.ts";
import { runOnWorkers } from "./nats/remote.ts";

export interface SearchJob {
  readonly objective: string;
  readonly sampler: string;
  readonly trials: number;
  readonly seed: number;
  /** The trials themselves take most of the memory, so they are kept only when wanted. */
  readonly keepsTrials: boolean;
}

export interface SearchPlan {
  readonly objective: Objective;
  readonly samplers: readonly Sampler[];
  readonly trials: number;
  readonly seeds: number;
  readonly nats: NatsServer | undefined;
}

export interface SearchResult extends Found {
  /** The number of failed trials, and the point and cause of the first. */
  readonly failed: number;
  readonly firstFailure: string | null;
}

export interface SamplerResult {
  readonly sampler: Sampler;
  /** By seed. */
  readonly searches: readonly SearchResult[];
}

/** `given` takes the place of the built-in objective that the job names. An exception in it fails only its trial. */
export function runSearch(job: SearchJob, given?: Objective): SearchResult {
  const objective = ensure(given ?? OBJECTIVES.find(({ id }) => id === job.objective), "unknown objective");
  const sampler = ensure(
    SAMPLERS.find(({ id }) => id === job.sampler),
    "unknown sampler",
  );
  let failed = 0;
  let firstFailure: string | null = null;
  const fail = (point: Point, cause: string): number => {
    failed++;
    firstFailure ??= `at ${JSON.stringify(point)}: ${cause}`;
    return Number.NaN;
  };
  const value = (point: Point): number => {
    try {
      const result = objective.value(point);
      return Number.isFinite(result)
        ? result
        : fail(point, `the value is ${Number.isNaN(result) ? "NaN" : "infinite"}`);
    } catch (error) {
      if (error instanceof FatalCodeError) throw error;
      return fail(point, messageOf(error));
    }
  };
  const found = search({ ...objective, value }, sampler, job.trials, job.seed);
  return { ...found, ...(!job.keepsTrials && { trials: [] }), failed, firstFailure };
}

/** Ends early after a search in which every trial failed. */
export async function runSearches(plan: SearchPlan, keepsTrials: boolean): Promise<readonly SamplerResult[]> {
  const { objective, samplers, trials, seeds, nats } = plan;
  const jobs = samplers.flatMap(({ id }) =>
    Array.from(
      { length: seeds },
      (_, seed): SearchJob => ({ objective: objective.id, sampler: id, trials, seed, keepsTrials }),
    ),
  );
  const progress = startProgress(jobs.length, "searches");
  const all: SearchResult[] = [];
  const hear = (found: SearchResult): boolean => {
    progress.update(all.push(found));
    return found.failed < trials;
  };
  try {
    if (nats === undefined) jobs.every((job) => hear(runSearch(job, objective)));
    else await runOnWorkers(nats, { jobs, toRemote: (job) => ({ kind: "search", search: job }), hear });
  } finally {
    progress.clear();
  }
  return samplers.map((sampler, i) => ({ sampler, searches: all.slice(i * seeds, (i + 1) * seeds) }));
}
