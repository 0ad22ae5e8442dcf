/** The searches of `optimise`, one for each sampler and seed: in this thread, or on workers. */

import { ensure } from "../engine/base/index.ts";
import {
  type Found,
  OBJECTIVES,
  type Objective,
  SAMPLERS,
  type Sampler,
  search,
} from "../platform/mabeam/objectives/index.ts";
import type { NatsServer } from "./nats/options.ts";
import { runOnWorkers } from "./nats/remote.ts";
import type { SamplerResult } from "./optimise-file.ts";
import { startProgress } from "./progress.ts";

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

/** `given` takes the place of the built-in objective that the job names. */
export function runSearch(job: SearchJob, given?: Objective): Found {
  const objective = given ?? OBJECTIVES.find(({ id }) => id === job.objective);
  const sampler = SAMPLERS.find(({ id }) => id === job.sampler);
  const found = search(
    ensure(objective, "unknown objective"),
    ensure(sampler, "unknown sampler"),
    job.trials,
    job.seed,
  );
  return job.keepsTrials ? found : { ...found, trials: [] };
}

export async function runSearches(plan: SearchPlan, keepsTrials: boolean): Promise<readonly SamplerResult[]> {
  const { objective, samplers, trials, seeds, nats } = plan;
  const jobs = samplers.flatMap(({ id }) =>
    Array.from(
      { length: seeds },
      (_, seed): SearchJob => ({ objective: objective.id, sampler: id, trials, seed, keepsTrials }),
    ),
  );
  const progress = startProgress(jobs.length, "searches");
  const all: Found[] = [];
  const hear = (found: Found): boolean => {
    progress.update(all.push(found));
    return true;
  };
  try {
    if (nats === undefined) for (const job of jobs) hear(runSearch(job, objective));
    else await runOnWorkers(nats, { jobs, toRemote: (job) => ({ kind: "search", search: job }), hear });
  } finally {
    progress.clear();
  }
  return samplers.map((sampler, i) => ({ sampler, searches: all.slice(i * seeds, (i + 1) * seeds) }));
}
