/** The reader's progress in the chapters, kept in this browser. Other tabs' changes are taken over as they happen. */

import * as v from "valibot";
import { useStore } from "zustand";
import { createStore, type StoreApi } from "zustand/vanilla";
import { readKept, writeKept } from "../../../web/state/kept-text.ts";
import { keptStore, progressOf } from "../../labs/ui/storage.ts";
import type { ChapterEntry } from "../model/chapter.ts";
import { type ChapterProgress, NOT_BEGUN, type Standing, standingIn } from "../model/progress.ts";

export interface CourseProgress {
  readonly chapters: Readonly<Record<string, ChapterProgress>>;
}

const STORAGE_KEY = "mabeam.course";
export const FULL_MARKS = 100;

export const CHAPTERS_SCHEMA = v.record(
  v.string(),
  v.object({
    read: v.array(v.string()),
    answers: v.record(v.string(), v.nullable(v.string())),
    solved: v.array(v.string()),
    code: v.record(v.string(), v.string()),
  }),
);

function readStored(): CourseProgress {
  const schema = v.pipe(v.string(), v.parseJson(), v.object({ chapters: CHAPTERS_SCHEMA }));
  const stored = v.safeParse(schema, readKept(STORAGE_KEY));
  return stored.success ? stored.output : { chapters: {} };
}

export const courseStore: StoreApi<CourseProgress> = createStore<CourseProgress>(readStored);

globalThis.window?.addEventListener(
  "storage",
  ({ key }) => key === STORAGE_KEY && courseStore.setState(readStored()),
);

export function keepChapters(chapters: CourseProgress["chapters"]): void {
  courseStore.setState({ chapters });
  writeKept(STORAGE_KEY, JSON.stringify({ chapters }));
}

export function progressIn({ chapters }: CourseProgress, id: string): ChapterProgress {
  return (Object.hasOwn(chapters, id) ? chapters[id] : undefined) ?? NOT_BEGUN;
}

export function changeChapter(id: string, change: (now: ChapterProgress) => Partial<ChapterProgress>): void {
  const course = courseStore.getState();
  const now = progressIn(course, id);
  keepChapters({ ...course.chapters, [id]: { ...now, ...change(now) } });
}

/** Notes that a section is read or an exercise is solved. */
export function mark(chapter: string, list: "read" | "solved", id: string): void {
  if (!progressIn(courseStore.getState(), chapter)[list].includes(id))
    changeChapter(chapter, (now) => ({ [list]: [...now[list], id] }));
}

export function useStandings(): (chapter: ChapterEntry) => Standing {
  const [course, labs] = [useStore(courseStore), useStore(keptStore)];
  const hasPassed = (lab: string): boolean => progressOf(labs, lab).best === FULL_MARKS;
  return (chapter) => standingIn(chapter, progressIn(course, chapter.id), hasPassed);
}
