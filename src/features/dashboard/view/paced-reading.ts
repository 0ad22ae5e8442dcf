/** Limits how often a page reads the platform, because a reading walks over every agent and service. */

import type { Run } from "../../../analysis/run/run.ts";
import type { Driving, ViewParams } from "../../../host/live-view.ts";
import { type Clock, hostClock } from "../../../host/views/slow-reading.ts";
import { AGENT_MANAGER } from "../../../platform/cluster/index.ts";

const INTERVAL_MS = 100;
/** A costly reading waits this many times its cost, so that it takes at most a tenth of the worker's time. */
const REST_FACTOR = 9;

/** While the run is paused, or after the parameters have changed, the result is always current. Null in a scenario without the platform. */
export function createPacedReading<Data>(
  read: (run: Run, params: ViewParams) => Data,
  clock: Clock = hostClock,
): (run: Run, driving: Pick<Driving, "playing">, params: ViewParams) => Data | null {
  let last: { readonly data: Data; readonly params: ViewParams; readonly dueMs: number } | undefined;
  return (run, { playing }, params) => {
    if (run.world.nodes[0]?.code.get(AGENT_MANAGER) === undefined) return null;
    const startMs = clock();
    if (playing && last?.params === params && startMs < last.dueMs) return last.data;
    const data = read(run, params);
    const endMs = clock();
    last = { data, params, dueMs: endMs + Math.max(INTERVAL_MS, REST_FACTOR * (endMs - startMs)) };
    return data;
  };
}
