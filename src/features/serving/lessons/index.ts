/** The lessons of this feature, for the page: text and data, without simulation code. */

import type { Lesson } from "../../../teaching/lessons/model/lesson.ts";
import { canaryReleaseLesson } from "./canary-release.ts";

export const LESSONS: readonly Lesson[] = [canaryReleaseLesson];
