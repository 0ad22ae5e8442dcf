/** How the lessons of this feature are measured, for pool workers. */

import type { LessonMeasure } from "../../../../teaching/lessons/model/lesson.ts";
import { letItCrashMeasure } from "./let-it-crash-measure.ts";
import { whoNoticedMeasure } from "./who-noticed-measure.ts";

export const MEASURES: readonly LessonMeasure[] = [whoNoticedMeasure, letItCrashMeasure];
