/** The reader's progress in the chapters, kept in this browser for each folder of the host. Other tabs' changes are taken over as they happen. */

import { useStore } from "zustand";
import { createStore, type StoreApi } from "zustand/vanilla";
import type { ChapterEntry } from "#catalog/chapter-entry.ts";
import { keptStore, progressOf } from "#dashboard/state/saved/lab-storage.ts";
import {
  fieldsOf,
  isObject,
  isText,
  storedRecord,
  validEntries,
  validItems,
} from "#dashboard/state/storage/stored-record.ts";
import { type ChapterProgress, NOT_BEGUN, type Standing, standingIn } from "../model/progress.ts";
import { SITE_FOLDER } from "./course-chapters.ts";

export interface CourseProgress {
  readonly chapters: Readonly<Record<string, ChapterProgress>>;
}

/**
 * Each folder of a host has a course of its own in local storage. FOLDER is its path, such as `/networks/`.
 *
 * | key | contents |
 * |---|---|
 * | `mabeam.course.FOLDER` | the progress in the chapters |
 * | `mabeam.course` | the same for a site at the host's root. Releases up to 0.5.0 used it for all folders, so a folder without a record starts from it. |
 * | `mabeam.course.legacy` | what `mabeam.course` held before the root's site first changed it. If it exists, the folders start from this instead. |
 * | `mabeam.site.FOLDER` | the offline copy of `course.txt` and its files. The earlier `mabeam.site` is read until the folder's list has been fetched. |
 * | `mabeam.chapter.FOLDERID` | a chapter from a file or link, or one written in the page: its `source`, and its `position` in the course. One without a FOLDER appears in all folders. The earlier list `mabeam.chapters` is moved into these records. |
 * | `mabeam.chapter-draft.FOLDERID.TAB` | a tab's changes to that chapter that are not saved yet: the edited `text`, and the `base` that it began from |
 * | `mabeam.my-chapter.FOLDER` | the id of the chapter that **Add to my chapter** appends to |
 *
 * @format Courses in the browser
 */
const ROOT_KEY = "mabeam.course";
const STORAGE_KEY = SITE_FOLDER === "/" ? ROOT_KEY : `${ROOT_KEY}.${SITE_FOLDER}`;
export const FULL_MARKS = 100;

function salvageChapter(json: unknown): ChapterProgress {
  const { read, answers, solved, code } = fieldsOf(json);
  return {
    read: validItems(read, isText),
    answers: validEntries(answers, (answer) => answer === null || isText(answer)),
    solved: validItems(solved, isText),
    code: validEntries(code, isText),
  };
}

function salvageCourse(json: unknown): CourseProgress {
  const chapters = Object.entries(validEntries(fieldsOf(json)["chapters"], isObject));
  return { chapters: Object.fromEntries(chapters.map(([id, chapter]) => [id, salvageChapter(chapter)])) };
}

const record = storedRecord(STORAGE_KEY, salvageCourse);
const rootRecord = storedRecord(ROOT_KEY, salvageCourse);
const legacyRecord = storedRecord(`${ROOT_KEY}.legacy`, salvageCourse);

function readStored(): CourseProgress {
  const inherited = (): CourseProgress | undefined =>
    STORAGE_KEY === ROOT_KEY ? undefined : (legacyRecord.read() ?? rootRecord.read());
  return record.read() ?? inherited() ?? { chapters: {} };
}

export const courseStore: StoreApi<CourseProgress> = createStore<CourseProgress>(readStored);

globalThis.window?.addEventListener(
  "storage",
  ({ key }) => key === STORAGE_KEY && courseStore.setState(readStored()),
);

// A page in the back/forward cache may have missed storage events.
globalThis.window?.addEventListener(
  "pageshow",
  ({ persisted }) => persisted && courseStore.setState(readStored()),
);

export function keepChapters(chapters: CourseProgress["chapters"]): void {
  if (STORAGE_KEY === ROOT_KEY && legacyRecord.read() === undefined) legacyRecord.write(readStored());
  courseStore.setState({ chapters });
  record.write({ chapters });
}

export function progressIn({ chapters }: CourseProgress, id: string): ChapterProgress {
  return (Object.hasOwn(chapters, id) ? chapters[id] : undefined) ?? NOT_BEGUN;
}

export function changeChapter(id: string, change: (now: ChapterProgress) => Partial<ChapterProgress>): void {
  // The event for another tab's change may still be on its way.
  const course = readStored();
  const now = progressIn(course, id);
  keepChapters({ ...course.chapters, [id]: { ...now, ...change(now) } });
}

/** Notes that a section is read, an exercise is solved or a goal is met. */
export function mark(chapter: string, list: "read" | "solved", id: string): void {
  if (!progressIn(courseStore.getState(), chapter)[list].includes(id))
    changeChapter(chapter, (now) => ({ [list]: [...now[list], id] }));
}

export function useStandings(): (chapter: ChapterEntry) => Standing {
  const [course, labs] = [useStore(courseStore), useStore(keptStore)];
  const hasPassed = (lab: string): boolean => progressOf(labs, lab).best === FULL_MARKS;
  return (chapter) => standingIn(chapter, progressIn(course, chapter.id), hasPassed);
}
