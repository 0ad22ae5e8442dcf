/** Loads the lessons on demand. */

import { loadCode } from "../../../host/load-code.ts";
import type { LessonFacade } from "./lesson-facade.ts";

export async function loadLessons(): Promise<LessonFacade> {
  return (await loadCode(() => import("./lesson-facade.ts"))).lessonFacadeHere();
}
