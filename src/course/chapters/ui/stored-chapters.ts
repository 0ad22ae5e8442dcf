/**
 * The chapters that the user has added to this browser, each in a record of its own.
 *
 * Invariant: a write never erases a version that this tab has not seen, even if the storage takes it only much later.
 */

import { askBeforeLeaving } from "#dashboard/state/saved/tab.ts";
import {
  fieldsOf,
  type StoredRecord,
  storedRecord,
  validItems,
} from "#dashboard/state/storage/stored-record.ts";
import {
  keysWith,
  markSeen,
  readStoredText,
  readUnseenText,
  unsavedStore,
  writeText,
} from "#dashboard/state/storage/stored-text.ts";
import { hashText } from "#worker/attachments/reference.ts";
import { chapterIdOf, readOwnChapter } from "../model/own-course.ts";
import { isChapterFile } from "./chapter-link.ts";
import { type ChapterSource, SITE_FOLDER, STORAGE_KEYS } from "./course-chapters.ts";
import { migrateSlides } from "./slides/migrate-slides.ts";

interface ChapterRecord {
  readonly source: ChapterSource;
  /** Chapters are listed in the order of this number. */
  readonly position: number;
}

export interface StoredChapter extends ChapterRecord {
  /** Empty for a chapter that belongs to every course of the host. */
  readonly folder: string;
}

const FOLDERS = ["", SITE_FOLDER];

const keyOf = ({ folder, source }: StoredChapter): string =>
  STORAGE_KEYS.chapter + folder + chapterIdOf(source);

/** A chapter that this version cannot read is set aside like any damaged record. */
const isReadable = (json: unknown): json is ChapterSource => isChapterFile(json) && readOwnChapter(json).ok;

function recordAt(key: string): StoredRecord<ChapterRecord> {
  return storedRecord(key, (json) => {
    const { source, position } = fieldsOf(json);
    return isReadable(source) && typeof position === "number" ? { source, position } : undefined;
  });
}

function readRecords(folder: string): readonly StoredChapter[] {
  const prefix = STORAGE_KEYS.chapter + folder;
  return keysWith(prefix)
    .filter((key) => !key.includes("/", prefix.length))
    .flatMap((key) => recordAt(key).read() ?? [])
    .map((record) => ({ ...record, folder }));
}

/** The same version always gets the same id, so that a write that is tried again makes no second copy. */
function asSecondVersion(source: ChapterSource): ChapterSource {
  return { ...source, id: `${chapterIdOf(source)}-${hashText(source.text).slice(0, 5)}` };
}

/** Throws if the storage refuses. */
function storeNow(chapter: StoredChapter): void {
  const { source, position } = chapter;
  localStorage.setItem(keyOf(chapter), JSON.stringify({ source, position }));
}

export const findNextPosition = (chapters: readonly StoredChapter[]): number =>
  Math.max(0, ...chapters.map(({ position }) => position)) + 1;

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

// The migration of the one list in which releases up to 0.8.0 kept the chapters of all folders.

type ListedFile = ChapterSource & { readonly folder?: string };

const formerList = storedRecord(STORAGE_KEYS.legacyChapters, (json) =>
  validItems<ListedFile>(
    json,
    (item) => isChapterFile(item) && isReadable({ ...item, hasFormerSlides: true }),
  ),
);

/** Unreadable items stay as they are. */
function removeFromList(isRemoved: (item: ListedFile) => boolean): void {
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
function migrateChapterList(records: readonly StoredChapter[]): readonly StoredChapter[] {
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
