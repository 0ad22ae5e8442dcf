/** How the lessons of this feature are measured, for pool workers. */

import type { LessonMeasure } from "../../../teaching/lessons/model/lesson.ts";
import { truthfulBiddingMeasure } from "./truthful-bidding-measure.ts";

export const MEASURES: readonly LessonMeasure[] = [truthfulBiddingMeasure];
