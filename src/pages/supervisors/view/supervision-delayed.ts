/** The exits that a user's kill caused through a timer or by polling. They are those that a replay without the kill does not have. */

import { type Exit, exitsOf, FORECAST_US, keyOf } from "../../../analysis/crash/crash.ts";
import { isTooLargeToCopy, survivorsOf } from "../../../analysis/crash/forecast.ts";
import type { Run } from "../../../analysis/run/run.ts";
import { firstOf, loaded, nearestIn } from "../../../analysis/timeline/past.ts";
import type { Timeline } from "../../../analysis/timeline/timeline.ts";
import type { Background } from "../../../host/background.ts";

/** The replay lacks a whole entry, so it cannot tell the effects of a kill from those of the entry's other expressions. */
const SOLE_KILL = /^\s*Process\.exit\([^;\n]*\)\s*$/;

export function createDelayedExits(
  background: Background,
): (run: Run, timeline: Timeline | undefined) => readonly Exit[] {
  let comparedUs: number | undefined;
  let survivors: ReadonlySet<number> | undefined;
  function* replay(
    { run: { world }, branch }: Timeline,
    inputUs: number,
    untilUs: number,
  ): Generator<void, void> {
    const checkpoint = nearestIn(branch, ({ nowUs }) => nowUs < inputUs) ?? firstOf(branch);
    const snapshot = loaded(branch, checkpoint).capture.world;
    try {
      survivors = yield* survivorsOf(
        { world, snapshot },
        branch.given.filter(({ atUs }) => atUs < inputUs),
        untilUs,
      );
    } catch {
      // A mistake in a user's code that only the copy has reached must not halt the run itself.
    }
  }
  return ({ world, notes, crashes: { shown } }, timeline) => {
    if (shown?.suspects === undefined || timeline === undefined || isTooLargeToCopy(world)) return [];
    const { atUs } = shown.exits[0];
    const given = notes.filter(({ number }) => number > (world.scenario.script?.length ?? 0));
    const kill = notes.findLast(({ record }) => record.atUs <= atUs);
    if (kill === undefined || !given.includes(kill)) return [];
    const { action } = kill.record;
    if (action.kind === "console" && !SOLE_KILL.test(action.text)) return [];
    if (comparedUs !== atUs) {
      [comparedUs, survivors] = [atUs, undefined];
      background.start("delayed exits", replay(timeline, kill.record.atUs, atUs + FORECAST_US));
    }
    // The replay lacks the later inputs too, so it says nothing about what follows them.
    const next = given.find((note) => note !== kill && note.record.atUs >= kill.record.atUs);
    return exitsOf(world, shown.suspects).filter(
      (exit) => survivors?.has(keyOf(exit.pid)) && (next === undefined || exit.atUs < next.record.atUs),
    );
  };
}
