/** Opens one side of a step as the live run or as a program, or a criterion's paired runs in Compare. */

import { expectRefusals } from "#dashboard/parts/faults/outcome-notice.ts";
import { compareStore } from "#dashboard/state/compare-store.ts";
import { runStore, uiStore } from "#dashboard/state/hooks.ts";
import type { PageId } from "#dashboard/state/navigation/index.ts";
import type { Session } from "#dashboard/state/session.ts";
import { addNotice, dismissNotice, type NoticeAction } from "#dashboard/state/ui-store.ts";
import type { Address } from "#dashboard/state/url-state.ts";
import type { ComparisonActions } from "#dashboard/state/use-comparison.ts";
import { type DEBT_PROGRAMS, openDebtProgram } from "#dashboard/tools/playground/roadmap-code.ts";
import type { PlatformParameters } from "#mabeam/platform/index.ts";
import type { ShownRun, Side } from "../../index.ts";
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
    inputs: inputs.map((input) => ({ ...input, action: { ...input.action, scripted: true } })),
    parameters,
  };
}

/** It plays from just before the fault. `title` says which side it is, and what its run will show. */
export async function openSide(session: Session, { run }: Side, seed: number, title: string): Promise<void> {
  const wayBack = createWayBack(session);
  const viewParams = run.page === "registry" && { viewParams: { isAtBench: true } };
  if (!(await session.openLink({ ...addressOf(run, seed), ...viewParams }, true))) return;
  expectRefusals(run.inputs.map(({ atUs }) => atUs));
  dismissWayBack();
  addNotice(uiStore, "info", title, { ...wayBack, isDocked: true });
}

/** Runs a debt's program in the Playground, and offers the other side of the fix and the way back. */
export async function openProgram(
  session: Session,
  debt: keyof typeof DEBT_PROGRAMS,
  side: "before" | "after",
  wayBack: NoticeAction = createWayBack(session),
): Promise<void> {
  await openDebtProgram(debt, side);
  const otherSide = side === "before" ? "after" : "before";
  dismissWayBack();
  addNotice(uiStore, "info", side === "before" ? "The debt" : "The fix", {
    ...wayBack,
    other: { label: `Run ${otherSide}`, press: () => void openProgram(session, debt, otherSide, wayBack) },
  });
}

/** It leads to the step that is open now, and goes away when the user returns in another way. */
function createWayBack(session: Session): NoticeAction {
  const [hash, runId] = [session.linkHash(), runStore.getState().opened?.id];
  addEventListener("hashchange", dismissAtRoadmap);
  const stop = uiStore.subscribe(({ lens }, before) => {
    if (lens !== "roadmap" || before.lens === "roadmap") return;
    stop();
    dismissWayBack();
  });
  return {
    label: WAY_BACK,
    isWayBack: true,
    press() {
      dismissWayBack();
      void session.returnTo(hash, runId);
    },
  };
}

function dismissAtRoadmap(): void {
  if (/[?&]lens=roadmap\b/.test(location.hash)) dismissWayBack();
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
    isWayBack: true,
    press: () => {
      comparison.stop();
      void session.returnTo(before, runId);
    },
  });
  await started;
}
