/** The experiments of the page: what can be measured, and the pool that measures it. Fetched when first asked for. */

import { METRICS, type MetricFacts } from "../analysis/experiments/metric-list.ts";
import { summarise } from "../analysis/experiments/summary.ts";
import type { SeededBug } from "../analysis/seeded-bug.ts";
import { SEEDED_BUGS } from "../catalog/seeded-bugs.ts";
import { createExperimentPool, type ExperimentPool, poolSizeFor } from "./experiment-pool.ts";
import { measureSeeds, searchSeeds, shrinkFound } from "./experiments.ts";
import { type ModeMetrics, type ModeOrder, measureModes } from "./mode-choice.ts";
import { loadEveryResource } from "./resources.ts";
import { startExperimentWorker } from "./start-experiment-worker.ts";
import { startShardWorker } from "./start-shard-worker.ts";

/** Everything an experiment page needs, as an interface so that tests can substitute their own. */
export interface Experiments {
  readonly pool: ExperimentPool;
  readonly figures: readonly MetricFacts[];
  readonly defects: readonly SeededBug[];
  readonly measureSeeds: typeof measureSeeds;
  readonly searchSeeds: typeof searchSeeds;
  readonly shrinkFound: typeof shrinkFound;
  readonly summarise: typeof summarise;
  /** One worker against two on this world; rejects when a worker fails. */
  readonly measureModes: (order: Omit<ModeOrder, "resources">) => Promise<ModeMetrics>;
}

function experimentsOver(pool: ExperimentPool): Experiments {
  return {
    pool,
    figures: METRICS,
    defects: SEEDED_BUGS,
    measureSeeds,
    searchSeeds,
    shrinkFound,
    summarise,
    measureModes: modesHere,
  };
}

async function modesHere(order: Omit<ModeOrder, "resources">): Promise<ModeMetrics> {
  const host = { startWorker: startShardWorker, nowMs: () => performance.now() };
  return measureModes({ ...order, resources: await loadEveryResource(order.parameters) }, host);
}

export function experimentsHere(): Experiments {
  const size = poolSizeFor(navigator.hardwareConcurrency ?? 1);
  return experimentsOver(createExperimentPool(startExperimentWorker, size));
}
