/** The course for the labs, Teach and the search, which take it as it was last read and ask the site for nothing. */

import { useEffect } from "react";
import type { CoursePlace } from "#dashboard/state/course-place.ts";
import { keysWith } from "#dashboard/state/storage/stored-text.ts";
import { prefetchCode } from "#worker/load-code.ts";
import { type CourseChapter, STORAGE_KEYS, useChapters } from "./course-chapters.ts";

export function useStoredChapters(): readonly CourseChapter[] {
  useEffect(() => {
    if (Object.values(STORAGE_KEYS).some((key) => keysWith(key).length > 0))
      void prefetchCode(() => import("./chapter-library.ts")).then((library) => library?.assembleCourse());
  }, []);
  return useChapters();
}

type ChapterWithPlace = CourseChapter & { readonly place: CoursePlace };

/** The chapter that has this lab, with the place of its card. A teacher's comes before a built-in one. */
export function useChapterOfLab(id: string | null): ChapterWithPlace | undefined {
  const has = (part: Pick<CourseChapter, "labs">): boolean => id !== null && part.labs.includes(id);
  const chapters = useStoredChapters().filter(has);
  const chapter = chapters.find(({ source }) => source !== undefined) ?? chapters[0];
  return chapter && { ...chapter, place: { chapter: chapter.id, section: chapter.sections.find(has)?.id } };
}
