/** How the lessons of this feature are measured, for pool workers. */

import type { LessonMeasure } from "../../../teaching/lessons/model/lesson.ts";
import { readinessProbesMeasure } from "./readiness-probes-measure.ts";

export const MEASURES: readonly LessonMeasure[] = [readinessProbesMeasure];
