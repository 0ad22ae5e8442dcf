/** Opens one side of a step as the live run, or a criterion's paired runs in Compare. */

import type { ShownRun, Side } from "../../../features/roadmap/index.ts";
import type { PlatformParameters } from "../../../platform/cluster/index.ts";
import type { ComparisonActions } from "../../../web/compare/use-comparison.ts";
import type { PageId } from "../../../web/navigation/index.ts";
import { compareStore } from "../../../web/state/compare-store.ts";
import { runStore, uiStore } from "../../../web/state/hooks.ts";
import type { Session } from "../../../web/state/session.ts";
import { addNotice, dismissNotice } from "../../../web/state/ui-store.ts";
import type { Address } from "../../../web/state/url-state.ts";
import type { CriterionRow } from "../view/assigns.ts";

const WAY_BACK = "Back to the roadmap";

function addressOf({ scenario, parameters, inputs, atUs, page }: ShownRun, seed: number): Address {
  const lens = page as PageId;
  return {
    scenario,
    seed,
    lens,
    selection: null,
    atUs,
    untilUs: null,
    speed: null,
    inputs,
    parameters,
  };
}

/** It plays from just before the fault. `title` says which side it is. */
export async function openSide(session: Session, { run }: Side, seed: number, title: string): Promise<void> {
  const [before, runId] = [session.linkHash(), runStore.getState().opened?.id];
  const viewParams = run.page === "registry" && { viewParams: { isAtBench: true } };
  if (!(await session.openLink({ ...addressOf(run, seed), ...viewParams }, true))) return;
  dismissWayBack();
  addNotice(uiStore, "info", title, {
    label: WAY_BACK,
    press() {
      dismissWayBack();
      void session.returnTo(before, runId);
    },
  });
}

function dismissWayBack(): void {
  for (const { id, action } of uiStore.getState().notices)
    if (action?.label === WAY_BACK) dismissNotice(uiStore, id);
}

export async function openPairedRuns(
  session: Session,
  comparison: ComparisonActions,
  { shown, title, method }: CriterionRow,
  stageOfB: number,
): Promise<void> {
  const [before, runId] = [session.linkHash(), runStore.getState().opened?.id];
  comparison.stop();
  // Seed 1 is the first sample of every criterion.
  if (!(await session.openLink(addressOf(shown, 1), false))) return;
  // Started first, because the panel's form begins with the variation that is being compared.
  const started = comparison.start({ kind: "parameter", name: "stage", value: stageOfB });
  compareStore.setState({ isOpen: true, isSideBySide: true });
  const stages = `A is stage ${(shown.parameters as PlatformParameters).stage} and B is stage ${stageOfB}`;
  addNotice(uiStore, "info", `${title}: ${stages}. ${method}`, {
    label: "Back to my run",
    press: () => {
      comparison.stop();
      void session.returnTo(before, runId);
    },
  });
  await started;
}
