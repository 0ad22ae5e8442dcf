/** Shows the 3-minute demo, which a feature provides and which is fetched when it is started. */

import { type ReactNode, useEffect } from "react";
import { FEATURE_PAGES } from "../../catalog/generated/pages.ts";
import { lazyComponent } from "../loading/lazy-component.tsx";
import { NOTHING_CARRIED } from "../state/carried.ts";
import { compareStore, toggleCompare } from "../state/compare-store.ts";
import { uiStore, useUi } from "../state/hooks.ts";
import { isLocked } from "../state/ui-store.ts";

const Demo = lazyComponent(
  async () =>
    (
      await Object.values(FEATURE_PAGES)
        .find(({ demo }) => demo)
        ?.demo?.()
    )?.Demo,
  { subject: "The demo", place: "floating", close: () => uiStore.setState({ demoOpen: false }) },
);

/** It opens a run of its own and acts on it, so a link that locks anything refuses it. */
export function startDemo(): void {
  const { display } = uiStore.getState();
  if (display.lock.some((lock) => isLocked(uiStore, lock))) return;
  const closed = {
    breakOpen: false,
    teachOpen: false,
    editorOpen: false,
    lesson: null,
    carried: NOTHING_CARRIED,
  };
  uiStore.setState({ ...closed, demoOpen: true, display: { ...display, frame: "present" } });
  if (compareStore.getState().isOpen) toggleCompare(compareStore);
}

export function DemoSlot(): ReactNode {
  const isOpen = useUi(({ demoOpen, display }) => demoOpen && display.frame === "present");
  // However the demo was left, a later talk or presentation must not start it again.
  useEffect(() => {
    if (!isOpen) uiStore.setState({ demoOpen: false });
  }, [isOpen]);
  return isOpen ? <Demo /> : null;
}
