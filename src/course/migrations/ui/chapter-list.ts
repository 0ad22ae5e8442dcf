/** Moves chapters out of the one list in which releases up to 0.8.0 kept the chapters of all folders. */

import { storedRecord, validItems } from "#dashboard/state/storage/stored-record.ts";
import { readStoredText, unsavedStore, writeText } from "#dashboard/state/storage/stored-text.ts";
import { chapterIdOf } from "../../chapters/model/own-course.ts";
import { isChapterFile } from "../../chapters/ui/chapter-link.ts";
import {
  asSecondVersion,
  FOLDERS,
  findNextPosition,
  isReadable,
  keyOf,
  type StoredChapter,
  storeNow,
} from "../../chapters/ui/chapter-records.ts";
import { type ChapterSource, STORAGE_KEYS } from "../../chapters/ui/course-chapters.ts";
import { migrateSlides } from "./migrate-slides.ts";

type ListedFile = ChapterSource & { readonly folder?: string };

const formerList = storedRecord(STORAGE_KEYS.legacyChapters, (json) =>
  validItems<ListedFile>(
    json,
    (item) => isChapterFile(item) && isReadable({ ...item, hasFormerSlides: true }),
  ),
);

/** Unreadable items stay as they are. */
export function removeFromList(isRemoved: (item: ListedFile) => boolean): void {
  if (!formerList.read()?.some(isRemoved)) return;
  const items: readonly unknown[] = JSON.parse(readStoredText(STORAGE_KEYS.legacyChapters) ?? "[]");
  const rest = items.filter((item) => !(isChapterFile(item) && isRemoved(item)));
  if (rest.length === 0) formerList.remove();
  else writeText(STORAGE_KEYS.legacyChapters, JSON.stringify(rest));
}

/**
 * Moves this course's chapters into records, and returns them after `records`. One for which there is no room stays in the
 * list, and opens from there. Other folders' chapters stay too, because their sites may be of an earlier release.
 */
export function migrateChapterList(records: readonly StoredChapter[]): readonly StoredChapter[] {
  const chapters = [...records];
  for (const item of formerList.read() ?? []) {
    const { folder = "", ...listed } = item;
    const source = migrateSlides(listed);
    const holder = chapters.find((one) => chapterIdOf(one.source) === chapterIdOf(source));
    if (!FOLDERS.includes(folder) || (holder && keyOf(holder) in unsavedStore.getState())) continue;
    try {
      if (holder?.source.text !== source.text) {
        const position = findNextPosition(chapters);
        const chapter = { folder, position, source: holder ? asSecondVersion(source) : source };
        chapters.push(chapter);
        storeNow(chapter);
      }
      removeFromList((one) => JSON.stringify(one) === JSON.stringify(item));
    } catch {
      // The next reading tries again.
    }
  }
  return chapters;
}
