/** The keys and the form of the records in which this browser stores the user's chapters. */

import { fieldsOf, type StoredRecord, storedRecord } from "#dashboard/state/storage/stored-record.ts";
import { keysWith } from "#dashboard/state/storage/stored-text.ts";
import { hashText } from "#worker/attachments/reference.ts";
import { chapterIdOf, readOwnChapter } from "../model/own-course.ts";
import { isChapterFile } from "./chapter-link.ts";
import { type ChapterSource, SITE_FOLDER, STORAGE_KEYS } from "./course-chapters.ts";

interface ChapterRecord {
  readonly source: ChapterSource;
  /** Chapters are listed in the order of this number. */
  readonly position: number;
}

export interface StoredChapter extends ChapterRecord {
  /** Empty for a chapter that belongs to every course of the host. */
  readonly folder: string;
}

export const FOLDERS: readonly string[] = ["", SITE_FOLDER];

export const keyOf = ({ folder, source }: StoredChapter): string =>
  STORAGE_KEYS.chapter + folder + chapterIdOf(source);

/** A chapter that this version cannot read is set aside like any damaged record. */
export const isReadable = (json: unknown): json is ChapterSource =>
  isChapterFile(json) && readOwnChapter(json).ok;

export function recordAt(key: string): StoredRecord<ChapterRecord> {
  return storedRecord(key, (json) => {
    const { source, position } = fieldsOf(json);
    return isReadable(source) && typeof position === "number" ? { source, position } : undefined;
  });
}

export function readRecords(folder: string): readonly StoredChapter[] {
  const prefix = STORAGE_KEYS.chapter + folder;
  return keysWith(prefix)
    .filter((key) => !key.includes("/", prefix.length))
    .flatMap((key) => recordAt(key).read() ?? [])
    .map((record) => ({ ...record, folder }));
}

/** The same version always gets the same id, so that a write that is tried again makes no second copy. */
export function asSecondVersion(source: ChapterSource): ChapterSource {
  return { ...source, id: `${chapterIdOf(source)}-${hashText(source.text).slice(0, 5)}` };
}

/** Throws if the storage refuses. */
export function storeNow(chapter: StoredChapter): void {
  const { source, position } = chapter;
  localStorage.setItem(keyOf(chapter), JSON.stringify({ source, position }));
}

export const findNextPosition = (chapters: readonly StoredChapter[]): number =>
  Math.max(0, ...chapters.map(({ position }) => position)) + 1;
