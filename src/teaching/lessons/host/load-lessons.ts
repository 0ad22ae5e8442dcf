/** Loads the lessons on demand. */

import type { LessonFacade } from "./lesson-facade.ts";

export async function loadLessons(): Promise<LessonFacade> {
  return (await import("./lesson-facade.ts")).lessonFacadeHere();
}
