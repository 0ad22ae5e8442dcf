// Every lesson at its own seed: each figure lies in its band, and every run that it offers is played to its end.
// The soak (lesson-figures/) measures the other reference seeds, and the means and medians over them.

import { expect, it } from "vitest";
import { expectFiguresToHold, measureOf, play } from "../dev/testkit/sim/measure-lesson.ts";
import { LESSONS } from "./lessons.ts";

it.each(LESSONS)("$id states figures that hold at its own seed", { timeout: 300_000 }, (lesson) =>
  expectFiguresToHold(lesson, [lesson.run.seed]),
);

it.each(LESSONS)(
  "$id has runs that end where it says, and counter-examples that show what they claim",
  { timeout: 300_000 },
  async (lesson) => {
    const { counterExamples } = await measureOf(lesson);
    playEach([
      [lesson.run, ({ world }) => expect(world.nowUs).toBe(lesson.run.untilUs)],
      ...lesson.misconceptions.map(({ id, counterExample }) => [
        counterExample,
        (run) => expect(counterExamples[id](run), id).toBe(true),
      ]),
      ...lesson.variations.map(({ run, violates }, i) => [
        run,
        ({ checks }) => expect(checks.firstViolation?.checker, `variation ${i + 1}`).toBe(violates),
      ]),
    ]);
  },
);

/** Calls each check at the end of its run. Runs that differ only in their length are simulated once. */
function playEach(cases): void {
  const runs = new Map();
  for (const [offered, check] of cases.toSorted(([a], [b]) => a.untilUs - b.untilUs)) {
    const { scenario, seed, parameters = {}, inputs = [], defects = [], untilUs } = offered;
    const key = JSON.stringify([scenario, seed, parameters, inputs, defects]);
    if (runs.has(key)) runs.get(key).advance(untilUs, Number.POSITIVE_INFINITY);
    else runs.set(key, play(offered));
    check(runs.get(key));
  }
}
