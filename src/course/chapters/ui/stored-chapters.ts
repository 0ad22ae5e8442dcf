/**
 * The chapters that the user has added to this browser, each in a record of its own.
 *
 * Invariant: a write never erases a version that this tab has not seen, even if the storage takes it only much later.
 */

import { askBeforeLeaving } from "#dashboard/state/saved/tab.ts";
import { fieldsOf } from "#dashboard/state/storage/stored-record.ts";
import { markSeen, readUnseenText, unsavedStore, writeText } from "#dashboard/state/storage/stored-text.ts";
import { migrateChapterList, removeFromList } from "../../migrations/ui/chapter-list.ts";
import { isChapterFile } from "./chapter-link.ts";
import {
  asSecondVersion,
  FOLDERS,
  keyOf,
  readRecords,
  recordAt,
  type StoredChapter,
  storeNow,
} from "./chapter-records.ts";
import { STORAGE_KEYS } from "./course-chapters.ts";

/** This course's chapters in their order, as they are stored now. */
export function listStoredChapters(): readonly StoredChapter[] {
  return migrateChapterList(FOLDERS.flatMap(readRecords)).toSorted((a, b) => a.position - b.position);
}

/** What another tab stores under the same id while this one waits for room becomes a chapter of its own. */
export function storeChapter(chapter: StoredChapter): void {
  const { source, position } = chapter;
  const key = keyOf(chapter);
  markSeen(key);
  recordAt(key).write({ source, position }, () => {
    const other = fieldsOf(JSON.parse(readUnseenText(key) ?? "{}"))["source"];
    if (isChapterFile(other) && other.text !== source.text)
      storeNow({ ...chapter, source: asSecondVersion(other) });
  });
}

export function removeStoredChapter(chapter: StoredChapter): void {
  const key = keyOf(chapter);
  markSeen(key);
  const unseen = readUnseenText(key);
  if (unseen === null) recordAt(key).remove();
  else writeText(key, unseen);
  removeFromList(({ folder = "", ...source }) => keyOf({ ...chapter, folder, source }) === key);
}

/** Whether the storage has refused this chapter, so that only the tab has it. */
export function isChapterUnsaved(unsaved: object, id: string): boolean {
  return FOLDERS.some((folder) => STORAGE_KEYS.chapter + folder + id in unsaved);
}

askBeforeLeaving(unsavedStore, (unsaved) =>
  Object.keys(unsaved).some((key) => key.startsWith(STORAGE_KEYS.chapter)),
);
