/** Shows Compare in front of the page, and fetches it when it is first opened. */
import { lazyComponent } from "../loading/lazy-component.tsx";
import { compareStore, toggleCompare, useCompare } from "../state/compare-store.ts";

const ComparePanel = lazyComponent(async () => (await import("./compare-panel.tsx")).ComparePanel, {
  subject: "Compare",
  place: "floating",
  close: () => toggleCompare(compareStore),
});

export function CompareSlot() {
  const isOpen = useCompare((state) => state.isOpen);
  return isOpen ? <ComparePanel /> : null;
}
