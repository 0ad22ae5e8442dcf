/** How the lessons of this feature are measured, for pool workers. */

import type { LessonMeasure } from "../../../analysis/lessons/lesson.ts";
import { stragglerMeasure } from "./straggler-measure.ts";

export const MEASURES: readonly LessonMeasure[] = [stragglerMeasure];
