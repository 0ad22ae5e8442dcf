/** Holds back an action during a seek, because the worker refuses inputs until it has arrived. */

import { isSameRunAs, type RunState, type RunStore } from "./run-store.ts";
import { addNotice, type UiStore } from "./ui-store.ts";

const isSeeking = ({ assigns, connection }: RunState): boolean =>
  connection.kind === "live" && assigns.run?.seekPercent != null;

const WAITING = "Your action will be applied when the replay has arrived.";

/** Calls `act` at once, or when the seek has ended. Resolves to false, without the call, if a run is opened first. */
export function afterSeek(
  { runStore, uiStore }: { readonly runStore: RunStore; readonly uiStore: UiStore },
  act: () => Promise<boolean>,
): Promise<boolean> {
  const before = runStore.getState();
  if (!isSeeking(before)) return act();
  addNotice(uiStore, "info", WAITING);
  return new Promise((resolve) => {
    const stop = runStore.subscribe((state) => {
      const isSameRun = isSameRunAs(before, state);
      if (isSameRun && isSeeking(state)) return;
      stop();
      uiStore.setState(({ notices }) => ({ notices: notices.filter(({ text }) => text !== WAITING) }));
      resolve(isSameRun && act());
    });
  });
}
