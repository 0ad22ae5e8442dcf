/** Starts the 3-minute demo, and closes what would cover it. */

import { NOTHING_CARRIED } from "./carried.ts";
import { compareStore, toggleCompare } from "./compare-store.ts";
import { uiStore } from "./hooks.ts";
import { isLocked } from "./ui-store.ts";

/** The demo opens a run of its own and acts on it, so a link that locks anything refuses it. */
export function startDemo(): void {
  const { display } = uiStore.getState();
  if (display.lock.some((lock) => isLocked(uiStore, lock))) return;
  const closed = {
    breakOpen: false,
    teachOpen: false,
    editorOpen: false,
    carried: NOTHING_CARRIED,
  };
  uiStore.setState({ ...closed, demoOpen: true, display: { ...display, frame: "present" } });
  if (compareStore.getState().isOpen) toggleCompare(compareStore);
}
