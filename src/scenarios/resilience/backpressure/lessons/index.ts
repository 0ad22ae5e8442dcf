/** The lessons of this feature, for the page: text and data, without simulation code. */

import type { Lesson } from "../../../../teaching/lessons/model/lesson.ts";
import { bottleneckLesson } from "./bottleneck.ts";
import { overloadLesson } from "./overload.ts";
import { readElsewhereLesson } from "./read-elsewhere.ts";

export const LESSONS: readonly Lesson[] = [bottleneckLesson, readElsewhereLesson, overloadLesson];
