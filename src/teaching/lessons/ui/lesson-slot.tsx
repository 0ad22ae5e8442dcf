/** Shows the lessons in the place of the inspector, and fetches them when they are first opened. */

import { lazyComponent } from "../../../web/loading/lazy-component.tsx";
import { uiStore, useUi } from "../../../web/state/hooks.ts";
import "./lesson-layout.css";

const LessonPanel = lazyComponent(async () => (await import("./lesson-panel.tsx")).LessonPanel, {
  subject: "The lessons",
  place: "side",
  close: () => uiStore.setState({ lesson: null }),
  placeholder: () => <div className="side-panel lesson" />,
});

export function LessonSlot() {
  return useUi((state) => state.lesson !== null) ? <LessonPanel /> : null;
}
