/**
 * Runs all shards of a world in one isolate, passing buffers directly. It is the reference for what hosts do with workers,
 * and tests compare it with an unsharded world.
 */

import { createLanes, lanesToHex } from "../../base/index.ts";
import { Member, type MemberMetrics } from "./member.ts";
import type { ShardOptions } from "./shard.ts";

export type ShardedOptions = Omit<ShardOptions, "shard">;

export interface ShardedOutcome {
  /** Hash of the world, as `World.hash` gives it. */
  readonly hash: string;
  readonly figures: readonly MemberMetrics[];
}

/** Runs the world in `options.shards` shards up to a virtual time, or to each of several times in turn. */
export function runShardsInProcess(
  options: ShardedOptions,
  untilUs: number | readonly number[],
): ShardedOutcome {
  const underWay: { from: number; to: number; buffer: ArrayBuffer }[] = [];
  const members = Array.from(
    { length: options.shards },
    (_, shard) =>
      new Member({
        ...options,
        shard,
        post: (to, buffer) => underWay.push({ from: shard, to, buffer }),
        onReached: () => undefined,
      }),
  );
  for (const member of members) member.start();
  for (const legUs of [untilUs].flat()) {
    for (const member of members) member.advance(legUs);
    for (let next = underWay.shift(); next !== undefined; next = underWay.shift()) {
      members[next.to]?.receive(next.from, next.buffer);
    }
  }
  const lanes = createLanes();
  for (const part of ["nodes", "links"] as const) for (const member of members) member.mixHash(lanes, part);
  return { hash: lanesToHex(lanes), figures: members.map((member) => member.figures()) };
}
