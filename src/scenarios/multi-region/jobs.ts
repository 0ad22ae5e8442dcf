/** The comparison's work for pool workers: one placement, on a given seed and inputs. */

import type { JobRunner } from "#analysis/experiments/job-runner.ts";
import { runOptionsOf } from "#analysis/experiments/open-order.ts";
import { Run } from "#analysis/run/run.ts";
import { assert } from "#beam/base/index.ts";
import type { InputRecord } from "#beam/world/input.ts";
import type { Parameters, Scenario } from "#beam/world/scenario.ts";
import { readLayout } from "./layout.ts";
import { type Figures, readFigures } from "./readings.ts";
import { SCENARIOS } from "./scenarios/index.ts";

export interface PlacementJob {
  /** The id of the run's scenario, which may be any with this feature. */
  readonly scenario: string;
  readonly seed: number;
  readonly parameters: Parameters;
  readonly inputs: readonly InputRecord[];
  readonly untilUs: number;
}

export const JOB_RUNNER: JobRunner<PlacementJob, Figures> = {
  run({ seed, parameters, inputs, untilUs }, { scenario = SCENARIOS[0] as Scenario, resources }) {
    const order = { scenario: scenario.id, seed, parameters, defects: [] };
    const options = runOptionsOf(scenario, order, resources);
    assert(options.ok, options.ok ? "" : options.error);
    const layout = readLayout(options.value.parameters);
    assert(layout.ok, layout.ok ? "" : layout.error);
    const run = new Run({ ...options.value, inputs, checks: false, isLean: true });
    run.advance(untilUs, Number.POSITIVE_INFINITY);
    return readFigures(run.world.nodes, layout.value, run.world.network);
  },
};
