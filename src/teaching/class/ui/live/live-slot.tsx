/** Shows the panel of a live class, or the tallies that a recorded class left in the run. Both are fetched on demand. */
import { lazy, Suspense, useEffect } from "react";
import { uiStore, useAssigns, useUi } from "../../../../web/state/hooks.ts";
import { readSavedClass } from "./saved-class.ts";

const LivePanel = lazy(async () => ({ default: (await import("./live-panel.tsx")).LivePanel }));
const ReplayPanel = lazy(async () => ({ default: (await import("./replay-panel.tsx")).ReplayPanel }));

export function LiveSlot() {
  const isLive = useUi((state) => state.isClassLive);
  const hasTallies = useAssigns("timeline", ({ inputs }) =>
    inputs.some(({ action }) => action.kind === "class_tally"),
  );
  useEffect(() => {
    if (readSavedClass() !== null) uiStore.setState({ isClassLive: true });
  }, []);
  if (!isLive && !hasTallies) return null;
  return <Suspense fallback={null}>{isLive ? <LivePanel /> : <ReplayPanel />}</Suspense>;
}
