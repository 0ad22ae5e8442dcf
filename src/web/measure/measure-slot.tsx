/** Shows the Measure panel, and fetches it when it is first opened. */
import { lazy, Suspense } from "react";
import { createPortal } from "react-dom";
import { useStore } from "zustand";
import { experimentStore } from "../state/experiment-store.ts";

const MeasurePanel = lazy(async () => ({ default: (await import("./measure-panel.tsx")).MeasurePanel }));

/** Opens the panel, or closes it; also for the keyboard. */
export async function toggleMeasure(): Promise<void> {
  const { isOpen, verbs, fetchActions } = experimentStore.getState();
  if (isOpen) {
    verbs?.closePanel();
    return;
  }
  const ready = verbs ?? (await fetchActions?.());
  await ready?.openPanel();
}

export function MeasureSlot() {
  const isOpen = useStore(experimentStore, (state) => state.isOpen);
  return isOpen ? createPortal(<Suspense fallback={null}>{<MeasurePanel />}</Suspense>, document.body) : null;
}
