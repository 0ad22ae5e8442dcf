/** How the lessons of this feature are measured, for pool workers. */

import type { LessonMeasure } from "../../../../teaching/lessons/model/lesson.ts";
import { crdtCounterMeasure } from "./crdt-counter-measure.ts";
import { twoPhaseCommitMeasure } from "./two-phase-commit-measure.ts";

export const MEASURES: readonly LessonMeasure[] = [twoPhaseCommitMeasure, crdtCounterMeasure];
