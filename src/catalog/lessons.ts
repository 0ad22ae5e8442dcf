/** The text and data of all lessons. Their simulation code is loaded by `lesson-measures.ts`. */

import type { Lesson } from "../teaching/lessons/model/lesson.ts";
import { FEATURE_LESSONS } from "./generated/lessons.ts";

/** In curriculum order. */
export const LESSONS: readonly Lesson[] = Object.values(FEATURE_LESSONS)
  .flat()
  .sort((a, b) => a.number - b.number);

/** The id of the feature that has this lesson. */
export function featureOfLesson(id: string): string | undefined {
  return Object.entries(FEATURE_LESSONS).find(([, lessons]) => lessons.some((one) => one.id === id))?.[0];
}
