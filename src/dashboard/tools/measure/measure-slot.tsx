/** Shows the Measure panel, and fetches it when it is first opened. */

import { createPortal } from "react-dom";
import { useStore } from "zustand";
import { lazyComponent } from "../../shell/loading/lazy-component.tsx";
import { withCode } from "../../shell/loading/retry.ts";
import { experimentStore } from "../../shell/state/experiment-store.ts";

const MeasurePanel = lazyComponent(async () => (await import("./measure-panel.tsx")).MeasurePanel, {
  subject: "Measure",
  place: "floating",
  close: toggleMeasure,
});

/** Opens the panel, or closes it; also for the keyboard. */
export async function toggleMeasure(): Promise<void> {
  const { isOpen, verbs, fetchActions } = experimentStore.getState();
  if (isOpen) {
    verbs?.closePanel();
    return;
  }
  await withCode(
    "Measure",
    async () => verbs ?? fetchActions?.(),
    (ready) => ready?.openPanel(),
  );
}

export function MeasureSlot() {
  const isOpen = useStore(experimentStore, (state) => state.isOpen);
  return isOpen ? createPortal(<MeasurePanel />, document.body) : null;
}
