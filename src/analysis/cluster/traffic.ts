/** Traffic, capacity and what the clients got, second by second. Charts, incidents and comparisons all read this series. */

import { SECOND_US } from "#beam/base/index.ts";
import type { World } from "#beam/world/world.ts";
import { type ClientSecond, readClientFigures } from "#mabeam/platform/index.ts";
import type { Run } from "../run/run.ts";
import type { Sample } from "../run/samples.ts";

export interface TrafficSecond extends ClientSecond {
  /** When the second ended. */
  readonly atS: number;
}

function secondOf({ nodes }: World, sample: Pick<Sample, "atUs" | "telemetry">): TrafficSecond | undefined {
  const figures = readClientFigures(nodes);
  if (figures === undefined || sample.telemetry === undefined) return undefined;
  // Pages receive long lists of these seconds, so the figures of the single nodes are left out.
  const { queues: _queues, medianMs: _medianMs, ...second } = figures.secondIn(sample.telemetry);
  return { atS: Math.floor(sample.atUs / SECOND_US), ...second };
}

/** The last whole second, with the capacity of this moment. It needs no samples, so it suits a lean run. */
export function readNewestSecond(world: World): TrafficSecond | undefined {
  return secondOf(world, { atUs: world.nowUs, telemetry: world.scenario.sampleTelemetry?.(world) });
}

/** The seconds that ended at `fromS` or later, oldest first. Empty in a run that serves no requests. */
export function readTrafficSeconds(
  { world, samples }: Pick<Run, "world" | "samples">,
  fromS = 0,
): readonly TrafficSecond[] {
  const first = samples.findLastIndex(({ atUs }) => atUs < fromS * SECOND_US) + 1;
  return samples.slice(first).flatMap((sample) => secondOf(world, sample) ?? []);
}

/**
 * The capacity at the end of each second, as the cards and the charts give it: that of the agreed values. While all nodes
 * are on trial none measures it, and the last one holds.
 */
export function listCapacities(seconds: readonly TrafficSecond[]): readonly (number | null)[] {
  let last: number | null = null;
  return seconds.map(({ capacity, agreedCapacity }) => {
    last = capacity === null ? null : (agreedCapacity ?? last);
    return last;
  });
}
