/** The client's writes second by second, and its commit latency now and before an outage. */

import type { Sample } from "#analysis/run/samples.ts";
import { featureSample } from "#mabeam/platform/index.ts";
import { MULTI_REGION } from "../model/names.ts";
import type { RegionSample } from "../readings.ts";

const SECONDS_SHOWN = 24;

export interface WriteSecond {
  readonly endS: number;
  /** The mean of its acknowledged writes; null without one. */
  readonly latencyUs: number | null;
  readonly failed: number;
  /** At its end. */
  readonly nodesDown: number;
}

export interface WriteHistory {
  readonly seconds: readonly WriteSecond[];
  /** The latest second with a commit in which all nodes were up. */
  readonly lastHealthy: WriteSecond | null;
}

export function readWriteHistory(samples: readonly Sample[]): WriteHistory {
  const totals = samples.map(({ custom }) => featureSample<RegionSample>(custom, MULTI_REGION));
  const seconds = totals.slice(1).map((after, index): WriteSecond => {
    const before = totals[index] as RegionSample;
    const acknowledged = after.acknowledged - before.acknowledged;
    return {
      endS: (samples[index + 1] as Sample).atUs / 1_000_000,
      latencyUs: acknowledged > 0 ? Math.round((after.latencyUs - before.latencyUs) / acknowledged) : null,
      failed: Math.max(0, after.failed - before.failed),
      nodesDown: after.nodesDown,
    };
  });
  return {
    seconds: seconds.slice(-SECONDS_SHOWN),
    lastHealthy:
      seconds.findLast(({ nodesDown, latencyUs }) => nodesDown === 0 && latencyUs !== null) ?? null,
  };
}
