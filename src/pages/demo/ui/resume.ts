/** A presenter leaves the demo to show another page. A notice then offers the way back to the same step, and so does the next demo, also after a reload. */

import { startDemo } from "../../../web/shell/start-demo.ts";
import { uiStore } from "../../../web/state/hooks.ts";
import { addNotice, dismissNotice } from "../../../web/state/ui-store.ts";
import type { Bookmark } from "./director.ts";
import { STEPS } from "./steps.ts";

const LABEL = "Resume the demo";
/** A bookmark fits only the script that it was made with, so the key changes with the steps. */
const STORAGE_KEY = "mabeam-demo-bookmark-3";
let chosen: Bookmark | undefined;

/** Undefined for a demo that has ended, or has hardly begun. */
export function offerResume(bookmark: Bookmark | undefined): void {
  keepBookmark(bookmark);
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

/** Stores where the demo was left, for this tab. */
export function keepBookmark(bookmark: Bookmark | undefined): void {
  try {
    sessionStorage.setItem(STORAGE_KEY, JSON.stringify(bookmark ?? null));
  } catch {
    // Without storage, only the notice offers the way back.
  }
}

/** Where the last demo in this tab was left. */
export function lastBookmark(): Bookmark | undefined {
  try {
    const kept = JSON.parse(sessionStorage.getItem(STORAGE_KEY) ?? "null") as Bookmark | null;
    const isValid =
      kept && kept.step in STEPS && typeof kept.hash === "string" && Array.isArray(kept.startsUs);
    return isValid ? kept : undefined;
  } catch {
    return undefined;
  }
}

/** Once a demo has started, the offer is out of date. */
export function withdrawOffer(): void {
  chosen = undefined;
  for (const { id, action } of uiStore.getState().notices)
    if (action?.label === LABEL) dismissNotice(uiStore, id);
}
