/**
 * The sliding window of restarts that count against the intensity, bucketed by whole seconds as OTP compares them. Buckets
 * expire as a whole, so the individual restarts, possibly thousands, are never scanned or copied.
 */

import { SECOND_US } from "../../base/index.ts";
import { EMPTY_LIST, type GrowingList, listAdd, listValues } from "./growing-list.ts";

/** Restarts within one second of the clock, oldest first. */
type RestartSecond = { readonly second: number; readonly timesUs: GrowingList<number> };

export type RestartWindow = {
  readonly count: number;
  /** Oldest first. */
  readonly earlier: readonly RestartSecond[];
  readonly latest: RestartSecond;
};

export const NO_RESTARTS: RestartWindow = {
  count: 0,
  earlier: [],
  latest: { second: 0, timesUs: EMPTY_LIST },
};

/** The window with one more restart at `nowUs`, the latest so far; see `enterRestart` for what counts. */
export function countRestart(window: RestartWindow, nowUs: number, period: number): RestartWindow {
  const second = Math.floor(nowUs / SECOND_US);
  const { count, earlier, latest } =
    window.latest.second === second ? window : movedTo(window, second, period);
  return { count: count + 1, earlier, latest: { second, timesUs: listAdd(latest.timesUs, nowUs) } };
}

/** Advances the window to a later second and drops expired buckets. */
function movedTo(window: RestartWindow, second: number, period: number): RestartWindow {
  const earlier = [...window.earlier, window.latest].filter((one) => one.second >= second - period);
  const count = earlier.reduce((sum, { timesUs }) => sum + timesUs.length, 0);
  return { count, earlier, latest: { second, timesUs: EMPTY_LIST } };
}

/** When the restarts happened, oldest first. */
export function restartTimesUs({ earlier, latest }: RestartWindow): readonly number[] {
  return [...earlier, latest].flatMap(({ timesUs }) => listValues(timesUs));
}
