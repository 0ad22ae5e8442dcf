/** Runs and stores the newest sweep. It goes on while another page or one of its runs is open, and is saved when it ends. */

import { createStore, type StoreApi } from "zustand/vanilla";
import type { SweepPlan } from "#analysis/experiments/sweep.ts";
import { labelVariable } from "#analysis/narration/variable-wording.ts";
import { pluralize } from "#beam/base/index.ts";
import { createExperimentPool, type ExperimentPool, poolSizeFor } from "#worker/experiment-pool.ts";
import { runRefinedSweep, runSweep, type SweepProgress } from "#worker/experiments.ts";
import { startExperimentWorker } from "#worker/start-experiment-worker.ts";
import type { MeasureRun } from "../../../state/experiment-store.ts";
import type { Item } from "../../../state/saved/items.ts";
import { openMeasurement, saveMeasurement } from "../../../state/saved/measurements.ts";
import { askBeforeLeaving } from "../../../state/saved/tab.ts";
import { writeSeconds } from "../../../state/virtual-time.ts";
import type { SweepForm } from "./form.ts";

/** The page on which a sweep was started. */
interface SweepOrigin {
  /** Identifies the run that it repeats. */
  readonly baseKey: string;
  readonly form: SweepForm;
  readonly link: string;
}

export interface StartedSweep extends Omit<MeasureRun, "events">, SweepOrigin {}

export const sweepStore: StoreApi<{ readonly sweep: StartedSweep | null }> = createStore(() => ({
  sweep: null,
}));

askBeforeLeaving(sweepStore, ({ sweep }) => sweep?.status === "running");

let current: ExperimentPool | undefined;

export function openPool(): ExperimentPool {
  return createExperimentPool(startExperimentWorker, poolSizeFor(navigator.hardwareConcurrency ?? 1));
}

export async function startSweep(first: SweepPlan, origin: SweepOrigin, resultId?: string): Promise<void> {
  stopSweep();
  const pool = openPool();
  current = pool;
  const show = (state: Omit<MeasureRun, "events">): void => {
    if (current === pool) update({ ...state, ...origin });
  };
  const finished = await runRefinedSweep(
    first,
    async (plan, jobs, earlier) => {
      let shown = earlier;
      const showRound = ({ share, runs }: Omit<SweepProgress, "events">): void => {
        const done = earlier.length + share * jobs.length;
        // A new array only when a run has finished, because the page computes the answer again for each.
        if (earlier.length + runs.length > shown.length) shown = [...earlier, ...runs];
        // The last run is shown with the next round or the end, so that an answer is never called final and then changed.
        if (runs.length < jobs.length)
          show({ status: "running", plan, share: done / plan.jobs.length, runs: shown });
      };
      showRound({ share: 0, runs: [] });
      const runs = await runSweep(pool, { ...plan, jobs }, showRound);
      return current === pool ? runs : [];
    },
    resultId,
  );
  show({ status: "done", share: 1, ...finished });
  if (current === pool) stopSweep();
}

/** Ends the workers. The runs that they had not finished do not count as failed. */
export function stopSweep(): void {
  const pool = current;
  current = undefined;
  pool?.rest();
  const { sweep } = sweepStore.getState();
  if (sweep?.status === "running") update({ ...sweep, status: "stopped" });
}

function update(sweep: StartedSweep): void {
  const { status, plan, runs } = sweep;
  const { scenario, parameters, untilUs } = plan.sweep;
  if (status !== "running" && runs.length > 0) {
    const title = `${scenario}: ${plan.varied.map(({ factor }) => labelVariable(factor)).join(", ")}`;
    const detail = `${pluralize(runs.length, "run")} of ${writeSeconds(untilUs)} s${status === "stopped" ? ", stopped" : ""}`;
    saveMeasurement({ kind: "sweep", title, detail, parameters, data: sweep });
  }
  sweepStore.setState({ sweep });
}

export function showSavedSweep(item: Item): StartedSweep {
  stopSweep();
  const sweep = openMeasurement<StartedSweep>(item);
  sweepStore.setState({ sweep });
  return sweep;
}
