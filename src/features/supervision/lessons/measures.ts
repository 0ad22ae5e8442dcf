/** How the lessons of this feature are measured, for pool workers. */

import type { LessonMeasure } from "../../../analysis/lessons/lesson.ts";
import { letItCrashMeasure } from "./let-it-crash-measure.ts";
import { whoNoticedMeasure } from "./who-noticed-measure.ts";

export const MEASURES: readonly LessonMeasure[] = [whoNoticedMeasure, letItCrashMeasure];
