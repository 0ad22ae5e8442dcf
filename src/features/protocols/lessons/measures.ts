/** How the lessons of this feature are measured, for pool workers. */

import type { LessonMeasure } from "../../../teaching/lessons/model/lesson.ts";
import { flatOrHierarchicalMeasure } from "./flat-or-hierarchical-measure.ts";

export const MEASURES: readonly LessonMeasure[] = [flatOrHierarchicalMeasure];
