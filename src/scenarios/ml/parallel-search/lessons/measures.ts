/** How the lessons of this feature are measured, for pool workers. */

import type { LessonMeasure } from "../../../../teaching/lessons/model/lesson.ts";
import { eightAgentsMeasure } from "./eight-agents-measure.ts";

export const MEASURES: readonly LessonMeasure[] = [eightAgentsMeasure];
