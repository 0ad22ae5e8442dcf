/** The rivals of a round, and how all three runs are scored. */

import { findMeanMs } from "#analysis/cluster/mean-latency.ts";
import type { TrafficSecond } from "#analysis/cluster/traffic.ts";
import { SECOND_US } from "#beam/base/index.ts";
import { sumBy } from "#beam/numeric/index.ts";
import type { GoalLevel } from "#mabeam/platform/index.ts";
import type { RunSpec } from "#worker/compare-protocol.ts";
import { hasInput, movedValue, ROUND, type Rules } from "./rules.ts";

export interface Score {
  /** The requests that were late or failed. */
  readonly lost: number;
  /** The mean latency outside the surge, in whole milliseconds. Null before the first answer. */
  readonly quietMs: number | null;
  readonly goals: readonly GoalLevel[];
}

/** The time that the queues get to empty after the surge. */
const DRAIN_S = 2;
/** Runs that differ by no more than one of these differ by chance. */
const DRAW = { requests: 2, share: 0.05 } as const;

/** The rivals get the whole script and any fault that the player has added, but none of the player's values. */
export function rivalsOf(player: RunSpec, rules: Rules): readonly [agents: RunSpec, untuned: RunSpec] {
  const added = player.inputs.filter(
    (input) =>
      input.atUs <= ROUND.endS * SECOND_US &&
      !hasInput(rules.script, input) &&
      movedValue(rules, input.action) === undefined &&
      input.action.target !== rules.variable.name,
  );
  const inputs = [...rules.script, ...added].sort((a, b) => a.atUs - b.atUs);
  const withTuning = (tuning: string): RunSpec => ({
    ...player,
    inputs,
    parameters: { ...player.parameters, tuning },
  });
  return [withTuning("on"), withTuning("off")];
}

/** From the start of the round up to `untilS`. Undefined if the run has not been computed that far. */
export function scoreOf(
  seconds: readonly TrafficSecond[],
  untilS: number,
  goals: readonly GoalLevel[] = [],
): Score | undefined {
  if (untilS > (seconds.at(-1)?.atS ?? 0) && untilS > ROUND.startS) return undefined;
  const counted = seconds.filter(({ atS }) => atS > ROUND.startS && atS <= untilS);
  const quiet = counted.filter(({ atS }) => atS <= ROUND.surgeS || atS > ROUND.surgeEndS + DRAIN_S);
  const meanMs = findMeanMs(quiet);
  return {
    lost: sumBy(counted, ({ late, failed }) => late + failed),
    quietMs: meanMs === null ? null : Math.round(meanMs),
    goals,
  };
}

export function brokenGoal({ goals }: Score): GoalLevel | undefined {
  return goals.find(({ breaches }) => breaches.length > 0);
}

/** 1 if the first score wins, -1 if it loses, and 0 for a draw. Keeping the constraints comes before any number of requests. */
export function compareScores(first: Score, second: Score): number {
  const kept = Number(brokenGoal(first) === undefined) - Number(brokenGoal(second) === undefined);
  const margin = Math.max(DRAW.requests, DRAW.share * Math.max(first.lost, second.lost));
  return kept || (Math.abs(first.lost - second.lost) <= margin ? 0 : Math.sign(second.lost - first.lost));
}
