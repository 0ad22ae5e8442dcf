/** The lessons of this feature, for the page: text and data, without simulation code. */

import type { Lesson } from "../../../../teaching/lessons/model/lesson.ts";
import { crdtCounterLesson } from "./crdt-counter.ts";
import { twoPhaseCommitLesson } from "./two-phase-commit.ts";

export const LESSONS: readonly Lesson[] = [twoPhaseCommitLesson, crdtCounterLesson];
