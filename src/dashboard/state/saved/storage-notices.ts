/** Tells the user about records in local storage that cannot be read, and about work that the storage refuses. */

import { prefetchCode } from "#worker/load-code.ts";
import { markAnnounced, needsNotice, refreshUnreadable, unreadableStore } from "../storage/stored-record.ts";
import { freeSpaceWith, unsavedStore } from "../storage/stored-text.ts";
import { addNotice, type NoticeAction, type UiStore } from "../ui-store.ts";
import { openSavedWork } from "./open-list.ts";

const UNREADABLE =
  "Some saved work is damaged or from a newer version, and could not be read. Nothing was deleted.";
const UNSAVED =
  "The browser’s storage is full or switched off, so your latest chapters, progress, answers or questions last only until you reload or close this tab.";

/** The labs and the editor warn beside their code, and a lost preference is not worth a warning. */
const WORK_KEY = /^mabeam\.(course(\.\/.*)?|chapter\..*|lessons|class|teach|tallies)$/;

/** Returns how to stop. */
export function followStorage(uiStore: UiStore): () => void {
  /** The texts and keys that the user has been told about. A dismissed notice comes back only for a new one. */
  const told = new Map<string, readonly string[]>();
  const show = (text: string, causes: readonly string[], action?: NoticeAction): void => {
    const before = told.get(text) ?? [];
    told.set(text, causes);
    if (causes.some((cause) => !before.includes(cause))) addNotice(uiStore, "problem", text, action);
    else if (causes.length === 0 && before.length > 0)
      uiStore.setState(({ notices }) => ({ notices: notices.filter((notice) => notice.text !== text) }));
  };
  const update = (): void => {
    // An embedded figure has no use for the reader's records.
    if (uiStore.getState().display.frame === "embed") return;
    const unreadable = unreadableStore
      .getState()
      .filter((one) => told.get(UNREADABLE)?.includes(one.text) || needsNotice(one));
    show(
      UNREADABLE,
      unreadable.map(({ text }) => text),
      { label: "Saved work", press: openSavedWork },
    );
    for (const one of unreadable) markAnnounced(one);
    show(
      UNSAVED,
      Object.keys(unsavedStore.getState()).filter((key) => WORK_KEY.test(key)),
    );
  };
  // A record may be read while React renders, when no other component may be changed.
  const stops = [unreadableStore, unsavedStore].map((store) => store.subscribe(() => queueMicrotask(update)));
  // In Firefox, local storage shares its quota with the checkpoints on disk.
  freeSpaceWith(async () =>
    (await prefetchCode(() => import("#worker/checkpoint-cache/slots.ts")))?.freeCheckpointFiles(),
  );
  refreshUnreadable();
  return () => {
    for (const stop of stops) stop();
    freeSpaceWith(undefined);
  };
}
