// Every lesson at all of its reference seeds: each figure lies in its band, and so does each mean or median.
// Every run that a lesson offers is played to its end. The lessons from number 21 on take turns, a third of them each day;
// the others are measured at their own seed only.

import { expect, it } from "vitest";
import type { FigureValue } from "../analysis/experiments/order.ts";
import { todaysShare } from "../dev/testkit/rotation.ts";
import { isInside, measureAt, measureOf, outsideBands, play } from "../dev/testkit/sim/measure-lesson.ts";
import { stateFigures } from "../teaching/lessons/model/figures.ts";
import { grade } from "../teaching/lessons/model/grade.ts";
import { LESSONS } from "./lessons.ts";

const ROTATED = LESSONS.filter(({ number }) => number >= 21);
const TODAY = [...LESSONS.filter((lesson) => !ROTATED.includes(lesson)), ...todaysShare(ROTATED, 3)];

it.each(LESSONS.filter((lesson) => !TODAY.includes(lesson)))(
  "$id states figures that hold at its own seed",
  async (lesson) => {
    expect(outsideBands(lesson, await measureAt(lesson, [lesson.run.seed]))).toEqual([]);
  },
);

it.each(TODAY)(
  "$id states figures that hold at every reference seed",
  { timeout: 300_000 },
  async (lesson) => {
    const measured = await measureAt(lesson, lesson.seeds);
    expect(outsideBands(lesson, measured)).toEqual([]);
    const stated = stateFigures(lesson, measured);
    for (const [id, { mean, median = mean }] of Object.entries(lesson.figures)) {
      const value = stated[id]?.value as number;
      if (median !== undefined)
        expect({ id, value, isInside: isInside(median, value) }).toMatchObject({ isInside: true });
    }
    for (const gate of lesson.gates) {
      const value = stated[gate.figure]?.value as FigureValue;
      expect(grade(gate, value, value).isRight).toBe(true);
    }
  },
);

it.each(TODAY)(
  "$id has runs that end where it says, and counter-examples that show what they claim",
  { timeout: 300_000 },
  async (lesson) => {
    const { counterExamples } = await measureOf(lesson);
    expect(play(lesson.run).world.nowUs).toBe(lesson.run.untilUs);
    const failing = lesson.misconceptions.filter(
      ({ id, counterExample }) => counterExamples[id]?.(play(counterExample)) !== true,
    );
    expect(failing.map(({ id }) => id)).toEqual([]);
    for (const { run, violates } of lesson.variations)
      expect(play(run).checks.firstViolation?.checker).toBe(violates);
  },
);
