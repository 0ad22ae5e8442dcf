/** What L10 measures: how many trials each of the three teams needs. */

import type { Measured, OpenRun } from "../../../analysis/lessons/lesson.ts";
import type { Run } from "../../../analysis/run/run.ts";
import { assert } from "../../../engine/base/index.ts";
import { STRATEGIES, type StrategyName } from "../model/index.ts";
import { readSearches } from "../readings/searches.ts";

export const scenario = "eight-agents";
/** By then every team has had all its trials. */
export const END_US = 600_000;
export const TRIALS = 160;
export const CLOSE_ENOUGH = 0.05;
/** The curve is looked at after so many trials. */
export const LOOKS = [4, 8, 12, 16, 24, 32] as const;

export function measureEightAgents(open: OpenRun): Measured {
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

export function lossesOf({ world }: Run, team: StrategyName): readonly number[] {
  const notebook = readSearches(world.nodes).find(({ strategy }) => strategy === team);
  assert(notebook !== undefined, "every team has a notebook");
  return notebook.lossOfBest;
}

/** Trials until the best value is close enough to the optimum; all of them when it never was. */
export function trialsNeeded(run: Run, team: StrategyName): number {
  const at = lossesOf(run, team).findIndex((loss) => loss <= CLOSE_ENOUGH);
  return at < 0 ? TRIALS : at + 1;
}
