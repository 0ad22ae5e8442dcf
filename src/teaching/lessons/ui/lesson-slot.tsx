/** Shows the lessons in the place of the inspector, and fetches them when they are first opened. */
import { lazy, Suspense } from "react";
import { useUi } from "../../../web/state/hooks.ts";
import "./lesson-layout.css";

const LessonPanel = lazy(async () => ({ default: (await import("./lesson-panel.tsx")).LessonPanel }));

export function LessonSlot() {
  return useUi((state) => state.lesson !== null) ? (
    <Suspense fallback={<div className="lesson" />}>
      <LessonPanel />
    </Suspense>
  ) : null;
}
