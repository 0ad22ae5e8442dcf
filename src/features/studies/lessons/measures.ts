/** How the lessons of this feature are measured, for pool workers. */

import type { LessonMeasure } from "../../../analysis/lessons/lesson.ts";
import { tuneDigitsMeasure } from "./tune-digits-measure.ts";

export const MEASURES: readonly LessonMeasure[] = [tuneDigitsMeasure];
