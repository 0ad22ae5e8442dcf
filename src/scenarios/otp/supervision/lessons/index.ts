/** The lessons of this feature, for the page: text and data, without simulation code. */

import type { Lesson } from "../../../../teaching/lessons/model/lesson.ts";
import { letItCrashLesson } from "./let-it-crash.ts";
import { whoNoticedLesson } from "./who-noticed.ts";

export const LESSONS: readonly Lesson[] = [whoNoticedLesson, letItCrashLesson];
