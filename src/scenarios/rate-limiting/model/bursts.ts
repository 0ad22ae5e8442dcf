/** What an observer records of each gateway: the requests of its last two bursts. */

import type { World } from "#beam/world/world.ts";
import { BURST_US, readGateway } from "./gateway.ts";

export type Burst = readonly { readonly atUs: number; readonly isAllowed: boolean }[];

interface Seen {
  readonly allowed: number;
  readonly refused: number;
  readonly previous: Burst;
  readonly newest: Burst;
}

const NOTHING: Seen = { allowed: 0, refused: 0, previous: [], newest: [] };

const seenOn = ({ measured }: World, node: number): Seen =>
  (measured as readonly Seen[] | undefined)?.[node] ?? NOTHING;

const isOver = ([first]: Burst, nowUs: number): boolean =>
  first !== undefined && nowUs - first.atUs >= BURST_US;

export function measureBursts(world: World): readonly Seen[] {
  return world.nodes.map((node) => {
    const seen = seenOn(world, node.index);
    const { allowed = 0, refused = 0 } = readGateway(node) ?? {};
    // A restarted gateway counts from 0 again.
    if (allowed < seen.allowed || refused < seen.refused) return NOTHING;
    if (allowed === seen.allowed && refused === seen.refused) return seen;
    const request = { atUs: world.nowUs, isAllowed: allowed > seen.allowed };
    return isOver(seen.newest, world.nowUs)
      ? { allowed, refused, previous: seen.newest, newest: [request] }
      : { allowed, refused, previous: seen.previous, newest: [...seen.newest, request] };
  });
}

/** The last burst that is complete. */
export function lastBurstOn(world: World, node: number): Burst {
  const { previous, newest } = seenOn(world, node);
  return isOver(newest, world.nowUs) ? newest : previous;
}
