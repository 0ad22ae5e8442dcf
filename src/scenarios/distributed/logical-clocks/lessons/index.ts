/** The lessons of this feature, for the page: text and data, without simulation code. */

import type { Lesson } from "../../../../teaching/lessons/model/lesson.ts";
import { lettersLesson } from "./letters.ts";

export const LESSONS: readonly Lesson[] = [lettersLesson];
