/** The reader's progress in the chapters, kept in this browser. Other tabs' changes are taken over as they happen. */

import { useStore } from "zustand";
import { createStore, type StoreApi } from "zustand/vanilla";
import type { ChapterEntry } from "../../../catalog/chapter-entry.ts";
import {
  fieldsOf,
  isObject,
  isText,
  storedRecord,
  validEntries,
  validItems,
} from "../../../web/storage/stored-record.ts";
import { keptStore, progressOf } from "../../labs/ui/storage.ts";
import { type ChapterProgress, NOT_BEGUN, type Standing, standingIn } from "../model/progress.ts";

export interface CourseProgress {
  readonly chapters: Readonly<Record<string, ChapterProgress>>;
}

const STORAGE_KEY = "mabeam.course";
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

const record = storedRecord<CourseProgress>(STORAGE_KEY, (json) => {
  const chapters = Object.entries(validEntries(fieldsOf(json)["chapters"], isObject));
  return { chapters: Object.fromEntries(chapters.map(([id, chapter]) => [id, salvageChapter(chapter)])) };
});

const readStored = (): CourseProgress => record.read() ?? { chapters: {} };

export const courseStore: StoreApi<CourseProgress> = createStore<CourseProgress>(readStored);

globalThis.window?.addEventListener(
  "storage",
  ({ key }) => key === STORAGE_KEY && courseStore.setState(readStored()),
);

export function keepChapters(chapters: CourseProgress["chapters"]): void {
  courseStore.setState({ chapters });
  record.write({ chapters });
}

export function progressIn({ chapters }: CourseProgress, id: string): ChapterProgress {
  return (Object.hasOwn(chapters, id) ? chapters[id] : undefined) ?? NOT_BEGUN;
}

export function changeChapter(id: string, change: (now: ChapterProgress) => Partial<ChapterProgress>): void {
  const course = courseStore.getState();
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
