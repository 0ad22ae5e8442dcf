/** Holds back an action during a seek, because the worker refuses inputs until it has arrived. */

import { isSameRunAs, type RunState, type RunStore } from "./run-store.ts";

const isSeeking = ({ assigns, connection }: RunState): boolean =>
  connection.kind === "live" && assigns.run?.seekPercent != null;

/** Calls `act` at once, or when the seek has ended. Resolves to false, without the call, if a run is opened first. */
export function afterSeek(runStore: RunStore, act: () => Promise<boolean>): Promise<boolean> {
  const before = runStore.getState();
  if (!isSeeking(before)) return act();
  return new Promise((resolve) => {
    const stop = runStore.subscribe((state) => {
      const isSameRun = isSameRunAs(before, state);
      if (isSameRun && isSeeking(state)) return;
      stop();
      resolve(isSameRun && act());
    });
  });
}
