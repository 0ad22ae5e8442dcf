/** Holds back an action during a seek, because the worker refuses inputs until it has arrived. */

import { isSameRunAs, type RunState, type RunStore } from "./run-store.ts";
import { addNotice, dismissNotice, type Notice, type UiStore } from "./ui-store.ts";

const isSeeking = ({ assigns, connection }: RunState): boolean =>
  connection.kind === "live" && assigns.run?.seekPercent != null;

const WAITING = "Your action will be applied where the replay stops.";

/** Calls `act` at once, or when the seek has ended. Resolves to false, without the call, if the user cancels or opens a run first. */
export function afterSeek(
  { runStore, uiStore }: { readonly runStore: RunStore; readonly uiStore: UiStore },
  act: () => Promise<boolean>,
): Promise<boolean> {
  const before = runStore.getState();
  if (!isSeeking(before)) return act();
  return new Promise((resolve) => {
    const end = (isWanted: boolean): void => {
      stop();
      removeNotice(uiStore);
      resolve(isWanted && act());
    };
    const stop = runStore.subscribe((state) => {
      const isSameRun = isSameRunAs(before, state);
      if (!isSameRun || !isSeeking(state)) end(isSameRun);
    });
    // All waiting actions share one notice, whose button cancels them all.
    const earlier = removeNotice(uiStore);
    const press = (): void => {
      earlier?.action?.press();
      end(false);
    };
    addNotice(uiStore, "info", WAITING, { label: "Cancel", press });
  });
}

function removeNotice(uiStore: UiStore): Notice | undefined {
  const notice = uiStore.getState().notices.find(({ text }) => text === WAITING);
  if (notice !== undefined) dismissNotice(uiStore, notice.id);
  return notice;
}
