/** The chapters of the course, in their order. A chapter's text is fetched when it is opened. */

import type { ChapterEntry } from "../teaching/course/model/chapter.ts";
import { CHAPTERS } from "./generated/chapters.ts";

export { CHAPTERS };

/** Undefined for a lab that a teacher has added. */
export function chapterWith(kind: "lessons" | "labs", id: string | null): ChapterEntry | undefined {
  return CHAPTERS.find((chapter) => id !== null && chapter[kind].includes(id));
}
