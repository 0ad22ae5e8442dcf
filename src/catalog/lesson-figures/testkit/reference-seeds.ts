/** The lessons' figures on all their reference seeds. Each file that calls this is one job of the soak. */

import { it } from "vitest";
import { expectFiguresToHold } from "../../../dev/testkit/sim/measure-lesson.ts";
import { LESSONS } from "../../lessons.ts";

/** Declares a test for each lesson with a number from `first` to `last`. */
export function testLessons(first: number, last: number): void {
  it.each(LESSONS.filter(({ number }) => number >= first && number <= last))(
    "$id states figures that hold at every reference seed",
    { timeout: 900_000 },
    (lesson) => expectFiguresToHold(lesson, lesson.seeds),
  );
}
