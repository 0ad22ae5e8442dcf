/** The lessons of this feature, for the page: text and data, without simulation code. */

import type { Lesson } from "../../../../teaching/lessons/model/lesson.ts";
import { capTheoremLesson } from "./cap-theorem.ts";
import { greenForYearsLesson } from "./green-for-years.ts";
import { sevenTrainersLesson } from "./seven-trainers.ts";
import { twoHalvesLesson } from "./two-halves.ts";

export const LESSONS: readonly Lesson[] = [
  twoHalvesLesson,
  sevenTrainersLesson,
  greenForYearsLesson,
  capTheoremLesson,
];
