/** Shows the panel of a live class, or the tallies that a recorded class left in the run. Both are fetched on demand. */

import { useEffect } from "react";
import { lazyComponent } from "#dashboard/parts/loading/lazy-component.tsx";
import { uiStore, useAssigns, useUi } from "#dashboard/state/hooks.ts";
import { readSavedClass } from "./saved-class.ts";

const LivePanel = lazyComponent(async () => (await import("./live-panel.tsx")).LivePanel, {
  subject: "The live class",
  place: "floating",
});
const ReplayPanel = lazyComponent(async () => (await import("./replay-panel.tsx")).ReplayPanel, {
  subject: "The class’s results",
  place: "floating",
});

export function LiveSlot() {
  const isLive = useUi((state) => state.isClassLive);
  const hasTallies = useAssigns("timeline", ({ inputs }) =>
    inputs.some(({ action }) => action.kind === "class_tally"),
  );
  useEffect(() => {
    if (readSavedClass() !== null) uiStore.setState({ isClassLive: true });
  }, []);
  if (!isLive && !hasTallies) return null;
  return isLive ? <LivePanel /> : <ReplayPanel />;
}
