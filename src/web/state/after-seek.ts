/** Holds back an action during a seek, because the worker refuses inputs until it has arrived. */

import { isSameRunAs, liveAssigns, type RunState, type RunStore } from "./run-store.ts";
import { addNotice, dismissNotice, type UiStore } from "./ui-store.ts";

const isSeeking = ({ assigns, connection }: RunState): boolean =>
  connection.kind === "live" && assigns.run?.seekPercent != null;

const WAITING = "Your action will be applied where the replay stops.";

/** Each function ends the wait of one action. They all share one notice. */
const waiting = new Set<(isWanted: boolean) => void>();

function cancelAll(): void {
  for (const end of waiting) end(false);
}

/** Calls `act` at once, or when the seek has ended. Resolves to false, without the call, if the user cancels or opens a run first. */
export function afterSeek(
  { runStore, uiStore }: { readonly runStore: RunStore; readonly uiStore: UiStore },
  act: () => Promise<boolean>,
): Promise<boolean> {
  const before = runStore.getState();
  // Unless the worker is in a long seek, the client's own wait for the end of a scrub needs no notice.
  if (!isSeeking({ ...before, assigns: liveAssigns(before) })) return act();
  void before.scrub?.settle();
  return new Promise((resolve) => {
    const end = (isWanted: boolean): void => {
      stop();
      waiting.delete(end);
      for (const { id, text } of uiStore.getState().notices) if (text === WAITING) dismissNotice(uiStore, id);
      resolve(isWanted && act());
    };
    const stop = runStore.subscribe((state) => {
      const isSameRun = isSameRunAs(before, state);
      if (!isSameRun || !isSeeking(state)) end(isSameRun);
    });
    waiting.add(end);
    addNotice(uiStore, "info", WAITING, { label: "Cancel", press: cancelAll });
  });
}
