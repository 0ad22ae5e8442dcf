/** How the lessons of this feature are measured, for pool workers. */

import type { LessonMeasure } from "../../../../teaching/lessons/model/lesson.ts";
import { capTheoremMeasure } from "./cap-theorem-measure.ts";
import { greenForYearsMeasure } from "./green-for-years-measure.ts";
import { sevenTrainersMeasure } from "./seven-trainers-measure.ts";
import { twoHalvesMeasure } from "./two-halves-measure.ts";

export const MEASURES: readonly LessonMeasure[] = [
  twoHalvesMeasure,
  sevenTrainersMeasure,
  greenForYearsMeasure,
  capTheoremMeasure,
];
