/** How the lessons of this feature are measured, for pool workers. */

import type { LessonMeasure } from "../../../analysis/lessons/lesson.ts";
import { modelPoisoningMeasure } from "./model-poisoning-measure.ts";

export const MEASURES: readonly LessonMeasure[] = [modelPoisoningMeasure];
