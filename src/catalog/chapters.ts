/** The chapters of the course, in their order. A chapter's text is fetched when it is opened. */

import type { CoursePlace } from "../web/state/course-place.ts";
import type { ChapterEntry } from "./chapter-entry.ts";
import { CHAPTERS } from "./generated/chapters.ts";

export { CHAPTERS };

/** The chapter that has this lesson or lab, with the place of its card. Undefined for a lab that a teacher has added. */
export function chapterWith(
  kind: "lessons" | "labs",
  id: string | null,
): (ChapterEntry & { readonly place: CoursePlace }) | undefined {
  const has = (part: Pick<ChapterEntry, typeof kind>): boolean => id !== null && part[kind].includes(id);
  const chapter = CHAPTERS.find(has);
  return chapter && { ...chapter, place: { chapter: chapter.id, section: chapter.sections.find(has)?.id } };
}
