/** Shows Teach, or a link's questions for a class, in the place of the inspector. Both are fetched on demand. */
import { lazy, Suspense } from "react";
import { useUi } from "../../../../web/state/hooks.ts";

const BenchPanel = lazy(async () => ({ default: (await import("./bench-panel.tsx")).BenchPanel }));
const ClassPanel = lazy(async () => ({ default: (await import("./class-panel.tsx")).ClassPanel }));

export function TeachSlot() {
  const isBench = useUi((state) => state.teachOpen);
  const isClass = useUi(
    ({ carried, lesson, breakOpen }) => carried.ask !== undefined && lesson === null && !breakOpen,
  );
  if (!isBench && !isClass) return null;
  return <Suspense fallback={null}>{isBench ? <BenchPanel /> : <ClassPanel />}</Suspense>;
}
