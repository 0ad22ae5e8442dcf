/** The open run as the base of a sweep or a search, and the way from one of their runs to the dashboard and back. */

import type { SweepJob } from "#analysis/experiments/sweep.ts";
import type { SweepRun } from "#analysis/experiments/sweep-runs.ts";
import { runStore, uiStore, useAssigns, useRun } from "../../../state/hooks.ts";
import { firstPageOfRun, type PageId } from "../../../state/navigation/index.ts";
import { compareOnArrival } from "../../../state/open-moment.ts";
import { identifyRun, type RunIdentity } from "../../../state/saved/measurements.ts";
import { markRunSaved } from "../../../state/saved/tab.ts";
import type { Session } from "../../../state/session.ts";
import { useSession } from "../../../state/session-context.tsx";
import { addNotice, addRunProblem, dismissNotice, isLocked } from "../../../state/ui-store.ts";
import type { BaseRun } from "./form.ts";

/** The open run, and what identifies it in saved results. */
export function useBaseRun(): { readonly base: BaseRun; readonly identity: RunIdentity } {
  const { client } = useSession();
  const scenario = useRun((run) => run.scenario) ?? "";
  const seed = useRun((run) => run.seed) ?? 0;
  const resolved = useRun((run) => run.parameters) ?? {};
  const specs = useRun((run) => run.parameterSpecs) ?? [];
  const inputs = useAssigns("timeline", (timeline) => timeline.inputs) ?? client.inputs();
  const { parameters = {}, defects = [] } = client.settings();
  const base = { scenario, seed, parameters, defects, inputs };
  return { base, identity: identifyRun({ ...base, parameters: resolved }, specs) };
}

/** The page on which to show a run: the one that the user came from, or else the run's first page. */
export function pageOfRun(): PageId {
  const { lensBefore } = uiStore.getState();
  const { run = { scenario: "" } } = runStore.getState().assigns;
  return lensBefore === undefined || lensBefore === "sweep" || lensBefore === "advice"
    ? firstPageOfRun(run)
    : lensBefore;
}

/** Opens a run, paused at the time at which it was measured. One without an outcome plays from its start, so that a failure shows. */
export async function openMeasuredRun(
  session: Session,
  { order, outcome }: Pick<SweepJob, "order"> & Pick<SweepRun, "outcome">,
  caption: string,
  backLabel: string,
): Promise<void> {
  if ((["scenario", "seed", "faults"] as const).some((lock) => isLocked(uiStore, lock))) return;
  const { scenario, seed, parameters, defects, inputs, untilUs } = order;
  const [link, runId] = [session.linkHash(), runStore.getState().opened?.id];
  // The address of a playing run has no time, so the browser's Back button must take the time from the saved run.
  if (runId !== undefined && session.client.inputs().length > 0) markRunSaved(runId);
  const address = {
    scenario,
    seed,
    parameters,
    inputs,
    ...(defects.length > 0 && { defects }),
    lens: pageOfRun(),
    selection: null,
    speed: null,
    ...(outcome === null ? { atUs: null, untilUs } : { atUs: outcome.reachedUs, untilUs: null }),
  };
  if (!(await session.openLink(address, outcome === null))) return;
  addNotice(uiStore, "info", caption, {
    label: backLabel,
    press: () => void session.returnTo(link, runId).then(focusPage),
    takesFocus: true,
    isWayBack: true,
  });
  if (outcome === null) return;
  compareOnArrival(
    runStore,
    { ...order, atUs: outcome.reachedUs, hash: outcome.hash },
    ({ isSame, text }) => {
      if (!isSame) addRunProblem(uiStore, text);
    },
  );
}

/** The notice with the way back goes when it has been used, and would take the focus with it. */
export function focusPage(): void {
  document.getElementById("page")?.focus();
}

export function dismissWayBack(backLabel: string): void {
  for (const { id, action } of uiStore.getState().notices)
    if (action?.label === backLabel) dismissNotice(uiStore, id);
}
