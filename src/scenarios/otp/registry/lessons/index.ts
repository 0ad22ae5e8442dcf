/** The lessons of this feature, for the page: text and data, without simulation code. */

import type { Lesson } from "../../../../teaching/lessons/model/lesson.ts";
import { unusedSettingLesson } from "./unused-setting.ts";

export const LESSONS: readonly Lesson[] = [unusedSettingLesson];
