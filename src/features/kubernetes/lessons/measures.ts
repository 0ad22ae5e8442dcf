/** How the lessons of this feature are measured, for pool workers. */

import type { LessonMeasure } from "../../../analysis/lessons/lesson.ts";
import { readinessProbesMeasure } from "./readiness-probes-measure.ts";

export const MEASURES: readonly LessonMeasure[] = [readinessProbesMeasure];
