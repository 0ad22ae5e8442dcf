/** Harm that takes the half-second windows to see, and the earlier values that the guard then goes back to. */

import { ln } from "#beam/numeric/index.ts";
import { typicalLevel } from "../measure/index.ts";
import type { Doubt, EarlierValues, Values, Warning } from "../model/index.ts";
import { currentReadings, isBeyond, LEVEL, listBreached, settleUsOf, type Watch } from "./developments.ts";
import { isSameLoad } from "./failures.ts";
import { DELAY_MAX_US, listUndoableValues } from "./remember.ts";

/** The loss in the objective against earlier values under the same load, its standard errors, and the windows that must show it. */
const REGRESSION = { gain: 0.08, z: 3, windows: 12 } as const;
/** A miss on a few nodes is more often a fault of theirs, so it gets this long to pass. */
const MINOR_MISS_US = 3_000_000;

/** Whether the objective is worse than with these values, by more than the change of the load explains. */
function isWorseThan(watch: Watch, { loss, load }: EarlierValues): boolean {
  const { study, memory } = watch;
  const rise = load && memory.load ? ln(memory.load / load) : 0;
  // Queues make a latency rise faster than its load. A lower load can explain only a worse rate.
  const explained = study.objective.statistic === "rate" ? Math.abs(rise) : Math.max(0, rise);
  const gain = 2 * explained + (isSameLoad(load, memory.load) ? REGRESSION.gain : LEVEL.gain);
  return [LEVEL.windows, REGRESSION.windows].every((windows) => {
    const level = typicalLevel(
      study.objective,
      currentReadings(watch, settleUsOf(study, memory), windows) ?? [],
    );
    return (
      loss !== null && level !== null && isBeyond(study.objective, level, loss, { gain, z: REGRESSION.z })
    );
  });
}

/** Undefined while the changes since the last repair are not suspected of any harm. */
export function findLateHarm(
  watch: Watch,
): { readonly values: Values; readonly warning: Warning; readonly doubt?: Doubt } | undefined {
  const { memory, nowUs } = watch;
  const { misses, missedUs, earlier } = memory;
  const undoable = listUndoableValues(memory);
  if (misses.isSevere) return undoable[0] && { values: undoable[0].values, warning: "slo" };
  const last = earlier.at(-1);
  if (last !== undefined && isSameLoad(last.load, memory.load) && listBreached(watch).length > 0)
    return { values: last.values, warning: "constraint" };
  // The harm of values that were just undone may still be fading.
  const recent =
    nowUs < memory.holdUntilUs ? [] : undoable.filter(({ leftUs }) => nowUs - leftUs < DELAY_MAX_US);
  if (misses.slos.length > 0)
    return recent[0] && nowUs - missedUs > MINOR_MISS_US
      ? { values: recent[0].values, warning: "slo", doubt: "few_nodes" }
      : undefined;
  const better = recent.find((one) => isWorseThan(watch, one));
  return better && { values: better.values, warning: "level" };
}
