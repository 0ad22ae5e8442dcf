/** How the lessons of this feature are measured, for pool workers. */

import type { LessonMeasure } from "../../../analysis/lessons/lesson.ts";
import { fencingTokensMeasure } from "./fencing-tokens-measure.ts";

export const MEASURES: readonly LessonMeasure[] = [fencingTokensMeasure];
