/** How the lessons of this feature are measured, for pool workers. */

import type { LessonMeasure } from "../../../../teaching/lessons/model/lesson.ts";
import { fencingTokensMeasure } from "./fencing-tokens-measure.ts";

export const MEASURES: readonly LessonMeasure[] = [fencingTokensMeasure];
