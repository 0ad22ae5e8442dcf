/** Shows Teach, or a link's questions for a class, in the place of the inspector. Both are fetched on demand. */

import { lazyComponent } from "#dashboard/parts/loading/lazy-component.tsx";
import { uiStore, useUi } from "#dashboard/state/hooks.ts";
import "./panel-layout.css";

const BenchPanel = lazyComponent(async () => (await import("./bench-panel.tsx")).BenchPanel, {
  subject: "Teach",
  place: "side",
  close: () => uiStore.setState({ teachOpen: false }),
});
const ClassPanel = lazyComponent(async () => (await import("./class-panel.tsx")).ClassPanel, {
  subject: "The questions",
  place: "side",
});

export function TeachSlot() {
  const isBench = useUi((state) => state.teachOpen);
  const isClass = useUi(({ carried, breakOpen }) => carried.ask !== undefined && !breakOpen);
  if (!isBench && !isClass) return null;
  return isBench ? <BenchPanel /> : <ClassPanel />;
}
