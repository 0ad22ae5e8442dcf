/** A notice about the moment that is shown. It would be wrong at any other time, and in any other run. */

import { isSameRunAs, type RunStore } from "./run-store.ts";
import { addNotice, dismissNotice, type Notice, type UiStore } from "./ui-store.ts";

export function addMomentNotice(
  { runStore, uiStore }: { readonly runStore: RunStore; readonly uiStore: UiStore },
  text: string,
  action?: Notice["action"],
): void {
  const before = runStore.getState();
  addNotice(uiStore, "info", text, action);
  const stop = runStore.subscribe((now) => {
    if (isSameRunAs(before, now) && now.assigns.run?.nowUs === before.assigns.run?.nowUs) return;
    stop();
    for (const one of uiStore.getState().notices) if (one.text === text) dismissNotice(uiStore, one.id);
  });
}
