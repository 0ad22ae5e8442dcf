/** Shows Compare in front of the page, and fetches it when it is first opened. A reload opens it again. */
import { useEffect } from "react";
import { lazyComponent } from "../../parts/loading/lazy-component.tsx";
import { compareStore, toggleCompare, useCompare } from "../../state/compare-store.ts";
import { useRun } from "../../state/hooks.ts";
import { recall } from "../../state/saved/tab.ts";

const ComparePanel = lazyComponent(async () => (await import("./compare-panel.tsx")).ComparePanel, {
  subject: "Compare",
  place: "floating",
  close: () => toggleCompare(compareStore),
});

export function CompareSlot() {
  const isOpen = useCompare((state) => state.isOpen);
  const hasRun = useRun(({ seekPercent, events }) => seekPercent === null && events > 0) === true;
  useEffect(() => {
    if (!hasRun || recall("comparison") === undefined) return;
    compareStore.setState({ isOpen: true });
  }, [hasRun]);
  return isOpen ? <ComparePanel /> : null;
}
