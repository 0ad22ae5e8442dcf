/** How the lessons of this feature are measured, for pool workers. */

import type { LessonMeasure } from "../../../../teaching/lessons/model/lesson.ts";
import { bottleneckMeasure } from "./bottleneck-measure.ts";
import { overloadMeasure } from "./overload-measure.ts";
import { readElsewhereMeasure } from "./read-elsewhere-measure.ts";

export const MEASURES: readonly LessonMeasure[] = [bottleneckMeasure, readElsewhereMeasure, overloadMeasure];
