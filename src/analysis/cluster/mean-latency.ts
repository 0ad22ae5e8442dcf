/** The page computes this too, so it stays apart from traffic.ts, which imports the platform. */

import { sumBy } from "#beam/numeric/index.ts";
import type { TrafficSecond } from "./traffic.ts";

/** The mean response time of the answers in these seconds, or null without any. */
export function findMeanMs(seconds: readonly TrafficSecond[]): number | null {
  const answers = sumBy(seconds, ({ succeeded }) => succeeded);
  return answers === 0
    ? null
    : sumBy(seconds, ({ meanMs, succeeded }) => (meanMs ?? 0) * succeeded) / answers;
}
