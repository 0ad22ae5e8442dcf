/** The experiments of the page: what can be measured, and the pool that measures it. Fetched when first asked for. */

import type { SeededBug } from "#analysis/seeded-bug.ts";
import { SEEDED_BUGS } from "#catalog/seeded-bugs.ts";
import { createExperimentPool, type ExperimentPool, poolSizeFor } from "./experiment-pool.ts";
import { runSweep, searchSeeds, shrinkFound } from "./experiments.ts";
import { startExperimentWorker } from "./start-experiment-worker.ts";

/** Everything an experiment page needs, as an interface so that tests can substitute their own. */
export interface Experiments {
  readonly pool: ExperimentPool;
  readonly defects: readonly SeededBug[];
  readonly runSweep: typeof runSweep;
  readonly searchSeeds: typeof searchSeeds;
  readonly shrinkFound: typeof shrinkFound;
}

function experimentsOver(pool: ExperimentPool): Experiments {
  return {
    pool,
    defects: SEEDED_BUGS,
    runSweep,
    searchSeeds,
    shrinkFound,
  };
}

export function experimentsHere(): Experiments {
  const size = poolSizeFor(navigator.hardwareConcurrency ?? 1);
  return experimentsOver(createExperimentPool(startExperimentWorker, size));
}
