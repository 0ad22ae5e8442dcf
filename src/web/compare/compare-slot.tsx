/** Shows Compare in front of the page, and fetches it when it is first opened. */
import { lazy, Suspense } from "react";
import { useCompare } from "../state/compare-store.ts";

const ComparePanel = lazy(async () => ({ default: (await import("./compare-panel.tsx")).ComparePanel }));

export function CompareSlot() {
  const isOpen = useCompare((state) => state.isOpen);
  return isOpen ? <Suspense fallback={null}>{<ComparePanel />}</Suspense> : null;
}
