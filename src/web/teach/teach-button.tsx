/** Opens the bench of a teacher, in the place of the inspector, where a link's own questions stand too. Fetched when needed. */
import { lazy, Suspense } from "react";
import { uiStore, useUi } from "../state/hooks.ts";
import { toggleTeach } from "../state/ui-store.ts";
import { PanelButton } from "../widgets/panel-button.tsx";

const BenchPanel = lazy(async () => ({ default: (await import("./bench-panel.tsx")).BenchPanel }));
const ClassPanel = lazy(async () => ({ default: (await import("./class-panel.tsx")).ClassPanel }));

export function TeachButton() {
  const isOpen = useUi((state) => state.teachOpen);
  return (
    <PanelButton
      hint="Ask a class: questions on this run, one link, answers counted"
      shortcut="E"
      isOpen={isOpen}
      onToggle={() => toggleTeach(uiStore)}
    >
      Teach
    </PanelButton>
  );
}

/** Its place in the frame. */
export function TeachRoom() {
  const isBench = useUi((state) => state.teachOpen);
  const isClass = useUi(
    ({ carried, lesson, breakOpen }) => carried.ask !== undefined && lesson === null && !breakOpen,
  );
  if (!isBench && !isClass) return null;
  return <Suspense fallback={null}>{isBench ? <BenchPanel /> : <ClassPanel />}</Suspense>;
}
