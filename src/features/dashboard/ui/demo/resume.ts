/** A presenter leaves the demo to show another page. A notice then offers the way back to the same step, and so does the next demo. */

import { startDemo } from "../../../../web/shell/start-demo.ts";
import { uiStore } from "../../../../web/state/hooks.ts";
import { addNotice, dismissNotice } from "../../../../web/state/ui-store.ts";
import type { Bookmark } from "./director.ts";

const LABEL = "Resume the demo";
let chosen: Bookmark | undefined;
let left: Bookmark | undefined;

/** Undefined for a demo that has ended, or has hardly begun. */
export function offerResume(bookmark: Bookmark | undefined): void {
  left = bookmark;
  if (bookmark === undefined) return;
  const press = (): void => {
    chosen = bookmark;
    startDemo();
  };
  addNotice(uiStore, "info", `You left the demo in step\u00a0${bookmark.step + 1}.`, { label: LABEL, press });
}

/** Where a demo that is starting has to resume, if the offer was taken. */
export function chosenBookmark(): Bookmark | undefined {
  return chosen;
}

/** Where the last demo was left. */
export function lastBookmark(): Bookmark | undefined {
  return left;
}

/** Once a demo has started, the offer is out of date. */
export function withdrawOffer(): void {
  chosen = undefined;
  for (const { id, action } of uiStore.getState().notices)
    if (action?.label === LABEL) dismissNotice(uiStore, id);
}
