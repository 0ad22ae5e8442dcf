/** A reload or a link computes its run from the start. If that takes long, a notice says so, and offers to start again. */

import { failureOf } from "../state/arrival.ts";
import { isSameRunAs, type RunState, type RunStore } from "../state/run-store.ts";
import type { Session } from "../state/session.ts";
import { addNotice, dismissNotice, type UiState, type UiStore } from "../state/ui-store.ts";

interface Page {
  readonly session: Session;
  readonly runStore: RunStore;
  readonly uiStore: UiStore;
}

/** A shorter replay is over before the notice could be read. */
const NOTICE_AFTER_MS = 2_000;
const REPLAYING = "Replaying this run from its start, up to the saved moment.";
const STARTED_AGAIN = "The run has started again, without its earlier actions.";

/** `open` opens the address bar's run, and resolves when the worker has begun to replay it. */
export async function explainLongReplay(page: Page, open: () => Promise<void>): Promise<void> {
  const { runStore, uiStore } = page;
  const [{ opened }, link] = [runStore.getState(), location.hash];
  await open();
  const begun = runStore.getState();
  const isOver = (state: RunState): boolean =>
    !isSameRunAs(begun, state) ||
    failureOf(state) !== undefined ||
    (state.assigns.timeline?.runId === begun.opened?.id && state.assigns.run?.seekPercent === null);
  if (begun.opened === opened || isOver(begun) || uiStore.getState().display.frame === "embed") return;
  const timer = setInterval(() => {
    // On a slow machine the first frame may still be missing, and the run may have nothing to replay.
    if (runStore.getState().assigns.run?.seekPercent == null) return;
    clearInterval(timer);
    const action = { label: "Start again", press: () => void startAgain(page, link) };
    addNotice(uiStore, "info", REPLAYING, mayStartAgain(uiStore.getState()) ? action : undefined);
  }, NOTICE_AFTER_MS);
  const stop = runStore.subscribe((state) => {
    if (!isOver(state)) return;
    stop();
    clearInterval(timer);
    dismiss(uiStore, REPLAYING);
  });
}

/** A lesson and a quiz ask about the actions of their run, and a link may have locked those or the time. */
function mayStartAgain({ lesson, carried, display }: UiState): boolean {
  return !lesson?.id && !carried.ask && !display.lock.some((lock) => lock === "time" || lock === "faults");
}

/** The address was the only record of the run's actions, so a notice offers the way back while the new run is open. */
async function startAgain({ session, runStore, uiStore }: Page, link: string): Promise<void> {
  const [runId, hadActions] = [runStore.getState().opened?.id, session.client.inputs().length > 0];
  await session.openRun({});
  if (!hadActions) return;
  addNotice(uiStore, "info", STARTED_AGAIN, {
    label: "Undo",
    press: () => void session.returnTo(link, runId),
  });
  const stop = runStore.subscribe((state, before) => {
    if (isSameRunAs(before, state)) return;
    stop();
    dismiss(uiStore, STARTED_AGAIN);
  });
}

function dismiss(uiStore: UiStore, text: string): void {
  for (const notice of uiStore.getState().notices)
    if (notice.text === text) dismissNotice(uiStore, notice.id);
}
