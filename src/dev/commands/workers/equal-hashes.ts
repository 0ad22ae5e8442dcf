/** Whether a world has the same hash on one worker and spread over 1, 2, 4 and 8 shards, under a nemesis. */

import { runSeed, type SeedOptions } from "../../../analysis/campaign/seed-run.ts";
import type { InputRecord } from "../../../engine/world/input.ts";
import { runShardsInProcess } from "../../../engine/world/shards/in-process.ts";
import { World } from "../../../engine/world/world.ts";

export const SHARD_COUNTS = [1, 2, 4, 8] as const;

export interface SeedVerdict {
  readonly scenario: string;
  readonly seed: number;
  readonly events: number;
  readonly inputs: number;
  readonly hash: string;
  /** The shard counts whose hash differed; empty when all is well. */
  readonly differing: readonly number[];
}

/** Runs the campaign nemesis, then replays its inputs both unsharded and sharded. */
export function compareSeed(options: SeedOptions): SeedVerdict {
  const { inputs, untilUs } = runSeed(options);
  const { hash, events } = runWhole(options, inputs, untilUs);
  const differing = SHARD_COUNTS.filter(
    (shards) => runShardsInProcess({ ...options, inputs, shards }, untilUs).hash !== hash,
  );
  return {
    scenario: options.scenario.id,
    seed: options.seed,
    events,
    inputs: inputs.length,
    hash,
    differing,
  };
}

/** Runs the unsharded world, as the reference. */
export function runWhole(
  options: Omit<SeedOptions, "faultsUs" | "healthyUs" | "meanGapUs">,
  inputs: readonly InputRecord[],
  untilUs: number,
): { readonly hash: string; readonly events: number } {
  const world = new World(options);
  for (const record of inputs) world.schedule(record);
  world.runUntil(untilUs, Number.POSITIVE_INFINITY);
  return { hash: world.hash(), events: world.events };
}
