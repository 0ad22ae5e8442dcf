/** Opens one run of a sweep on the dashboard, and offers the way back. */

import type { SweepPlan } from "../../../analysis/experiments/sweep.ts";
import type { SweepRun } from "../../../analysis/experiments/sweep-runs.ts";
import { firstPageOfRun, type PageId } from "../../navigation/index.ts";
import { markRunSaved } from "../../saved/tab.ts";
import { runStore, uiStore } from "../../state/hooks.ts";
import { compareOnArrival } from "../../state/open-moment.ts";
import type { Session } from "../../state/session.ts";
import { addNotice, addRunProblem, dismissNotice, isLocked } from "../../state/ui-store.ts";

const BACK_LABEL = "Back to the sweep";

/** The page on which to show a run: the one that the user came from, or else the run's first page. */
export function pageOfRun(): PageId {
  const { lensBefore } = uiStore.getState();
  const { run = { scenario: "" } } = runStore.getState().assigns;
  return lensBefore === undefined || lensBefore === "sweep" ? firstPageOfRun(run) : lensBefore;
}

/** Opens a run of the sweep, paused at the time at which it was measured. A failed run plays from its start, so that its failure shows. */
export async function openSweepRun(
  session: Session,
  plan: SweepPlan,
  run: SweepRun,
  caption: string,
): Promise<void> {
  const job = plan.jobs.find(({ values, order }) => values === run.values && order.seed === run.seed);
  if (job === undefined || (["scenario", "seed", "faults"] as const).some((lock) => isLocked(uiStore, lock)))
    return;
  const { scenario, seed, parameters, defects, inputs, untilUs } = job.order;
  const [link, runId] = [session.linkHash(), runStore.getState().opened?.id];
  // The address of a playing run has no time, so the browser's Back button must take the time from the saved run.
  if (runId !== undefined && plan.sweep.inputs.length > 0) markRunSaved(runId);
  const { outcome } = run;
  const address = {
    ...{ scenario, seed, parameters, inputs, ...(defects.length > 0 && { defects }) },
    ...{ lens: pageOfRun(), selection: null, speed: null },
    ...(outcome === null ? { atUs: null, untilUs } : { atUs: outcome.reachedUs, untilUs: null }),
  };
  if (!(await session.openLink(address, outcome === null))) return;
  addNotice(uiStore, "info", caption, {
    label: BACK_LABEL,
    press: () => void session.returnTo(link, runId),
    takesFocus: true,
  });
  if (outcome === null) return;
  compareOnArrival(
    runStore,
    { ...job.order, atUs: outcome.reachedUs, hash: outcome.hash },
    ({ isSame, text }) => {
      if (!isSame) addRunProblem(uiStore, text);
    },
  );
}

export function dismissWayBack(): void {
  for (const { id, action } of uiStore.getState().notices)
    if (action?.label === BACK_LABEL) dismissNotice(uiStore, id);
}
