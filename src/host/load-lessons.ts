/** Fetches the lessons: no part of what a page opens with. */

import type { LessonFacade } from "./lesson-facade.ts";

export async function loadLessons(): Promise<LessonFacade> {
  return (await import("./lesson-facade.ts")).lessonFacadeHere();
}
