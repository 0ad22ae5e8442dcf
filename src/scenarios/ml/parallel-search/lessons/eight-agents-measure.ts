/** Measures lesson 10: how many trials each of the three teams needs. */

import type { Measured } from "../../../../analysis/experiments/order.ts";
import type { Run } from "../../../../analysis/run/run.ts";
import { assert } from "../../../../engine/base/index.ts";
import type { LessonMeasure, OpenRun } from "../../../../teaching/lessons/model/lesson.ts";
import { STRATEGIES, type StrategyName } from "../model/index.ts";
import { readSearches } from "../readings/searches.ts";
import { END_US, LOOKS, scenario, TRIALS } from "./eight-agents-setup.ts";

const CLOSE_ENOUGH = 0.05;

function measureEightAgents(open: OpenRun): Measured {
  const run = open({ scenario });
  run.advance(END_US, Number.POSITIVE_INFINITY);
  const needed = Object.fromEntries(STRATEGIES.map((team) => [team, trialsNeeded(run, team)]));
  const { random = 0, together = 0 } = needed;
  const losses = lossesOf(run, "together");
  return {
    ...needed,
    luck: random < together ? 100 : 0,
    curve: LOOKS.map((trials) => Math.round((losses[trials - 1] ?? 1) * 100)),
  };
}

function lossesOf({ world }: Run, team: StrategyName): readonly number[] {
  const notebook = readSearches(world.nodes).find(({ strategy }) => strategy === team);
  assert(notebook !== undefined, "every team has a notebook");
  return notebook.lossOfBest;
}

/** The number of trials until the best value is close enough to the optimum, or all trials if it never is. */
function trialsNeeded(run: Run, team: StrategyName): number {
  const at = lossesOf(run, team).findIndex((loss) => loss <= CLOSE_ENOUGH);
  return at < 0 ? TRIALS : at + 1;
}

export const eightAgentsMeasure: LessonMeasure = {
  id: "eight-agents",
  measure: measureEightAgents,
  counterExamples: {
    "luck-is-as-good": (run) => trialsNeeded(run, "together") * 4 < trialsNeeded(run, "random"),
    "eight-times-faster": (run) =>
      lossesOf(run, "together").length >= 8 && (lossesOf(run, "together")[7] ?? 0) > CLOSE_ENOUGH,
    "good-things-take-time": (run) => trialsNeeded(run, "together") <= 24,
  },
};
