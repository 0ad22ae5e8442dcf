/** Shows the Measure panel, and fetches it when it is first opened. */

import { createPortal } from "react-dom";
import { useStore } from "zustand";
import { lazyComponent } from "../../parts/loading/lazy-component.tsx";
import { experimentStore } from "../../state/experiment-store.ts";
import { withCode } from "../../state/retry.ts";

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
