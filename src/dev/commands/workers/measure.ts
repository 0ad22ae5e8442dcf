/** Times a sharded run interval by interval, in wall and CPU time. */

import { startShardThread } from "../../../cli/workers/threads.ts";
import { sumBy } from "../../../engine/numeric/index.ts";
import type { WorldOrder } from "../../../engine/world/shards/order.ts";
import type { ShardMetrics } from "../../../host/shard-server.ts";
import { openSpreadWorld } from "../../../host/shards.ts";
import { watchNeighbours } from "../bench/neighbours.ts";

export interface LegSample {
  readonly wallMs: number;
  /** CPU time of the busiest thread; undefined if the system does not report it. */
  readonly cpuMs: number | undefined;
  /** Wall time that the busiest thread spent working rather than waiting for others. */
  readonly busyMs: number;
  readonly events: number;
  readonly rounds: number;
  readonly letters: number;
  readonly bytes: number;
  /** Share of the machine that other programs used meanwhile. */
  readonly others: number;
}

export interface TimedWorld {
  /** Handles every event up to this virtual time. */
  advance(untilUs: number): Promise<LegSample>;
  hash(): Promise<string>;
  end(): void;
}

export async function openTimedWorld(order: WorldOrder): Promise<TimedWorld> {
  const world = await openSpreadWorld(order, startShardThread);
  let before: readonly ShardMetrics[] = [];
  return {
    async advance(untilUs) {
      const othersShare = watchNeighbours();
      const startedMs = performance.now();
      const after = await world.advance(untilUs);
      const wallMs = performance.now() - startedMs;
      const others = othersShare();
      const gained = (pick: (figures: ShardMetrics) => number): number =>
        sumBy(after, pick) - sumBy(before, pick);
      const sample = {
        wallMs,
        cpuMs: highest(after.map(({ cpuMs }) => cpuMs)),
        busyMs: Math.max(...after.map(({ busyMs }) => busyMs)),
        events: gained(({ events }) => events),
        rounds: gained(({ rounds }) => rounds) / order.shards,
        letters: gained(({ lettersOut }) => lettersOut),
        bytes: gained(({ bytesOut }) => bytesOut),
        others,
      };
      before = after;
      return sample;
    },
    hash: world.hash,
    end: world.end,
  };
}

function highest(values: readonly (number | undefined)[]): number | undefined {
  const known = values.filter((value) => value !== undefined);
  return known.length < values.length ? undefined : Math.max(...known);
}
