/** Opens the lesson panel in place of the inspector, and loads it on first use. */
import { lazy, Suspense } from "react";
import { uiStore, useUi } from "../state/hooks.ts";
import { toggleLessons } from "../state/ui-store.ts";
import { PanelButton } from "../widgets/panel-button.tsx";
import "./lesson-room.css";

const LessonPanel = lazy(async () => ({ default: (await import("./lesson-panel.tsx")).LessonPanel }));

export function LessonButton() {
  const isOpen = useUi((state) => state.lesson !== null);
  return (
    <PanelButton
      hint="Guess first, then see: short lessons with runs"
      shortcut="L"
      isOpen={isOpen}
      onToggle={() => toggleLessons(uiStore)}
    >
      Lessons
    </PanelButton>
  );
}

/** Its place in the frame. */
export function LessonRoom() {
  return useUi((state) => state.lesson !== null) ? (
    <Suspense fallback={<div className="lesson" />}>
      <LessonPanel />
    </Suspense>
  ) : null;
}
