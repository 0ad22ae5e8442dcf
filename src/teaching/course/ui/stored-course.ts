/** The course for the labs, the lessons and the search, which take it as it was last read and ask the site for nothing. */

import { useEffect } from "react";
import { prefetchCode } from "../../../host/load-code.ts";
import type { CoursePlace } from "../../../web/state/course-place.ts";
import { readText } from "../../../web/storage/stored-text.ts";
import type { Lesson } from "../../lessons/model/lesson.ts";
import { type CourseChapter, STORAGE_KEYS, useChapters } from "./course-chapters.ts";

export function useStoredChapters(): readonly CourseChapter[] {
  useEffect(() => {
    if (Object.values(STORAGE_KEYS).some((key) => readText(key) !== null))
      void prefetchCode(() => import("./chapter-library.ts")).then((library) => library?.assembleCourse());
  }, []);
  return useChapters();
}

type ChapterWithPlace = CourseChapter & { readonly place: CoursePlace };

/** The chapter that has this lesson or lab, with the place of its card. A teacher's comes before a built-in one. */
export function useChapterWith(kind: "lessons" | "labs", id: string | null): ChapterWithPlace | undefined {
  const has = (part: Pick<CourseChapter, typeof kind>): boolean => id !== null && part[kind].includes(id);
  const chapters = useStoredChapters().filter(has);
  const chapter = chapters.find(({ source }) => source !== undefined) ?? chapters[0];
  return chapter && { ...chapter, place: { chapter: chapter.id, section: chapter.sections.find(has)?.id } };
}

/** The chapter that has the lesson's card, or else the one that the lesson repeats. */
export function useChapterOfLesson(lesson: Lesson | undefined): ChapterWithPlace | undefined {
  const withCard = useChapterWith("lessons", lesson?.id ?? null);
  const { chapter: id, section } = lesson?.repeats ?? {};
  const repeated = useChapters().find((chapter) => chapter.id === id);
  // A teacher's version of the chapter may lack the section.
  const place = { chapter: id, section: repeated?.sections.find((one) => one.id === section)?.id };
  return withCard ?? (repeated && { ...repeated, place });
}
