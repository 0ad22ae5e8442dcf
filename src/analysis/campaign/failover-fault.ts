/**
 * A directed fault for scenarios that move work off a lost node: once there is work worth moving, one node is crashed or
 * isolated for longer than the failover takes. Random faults rarely last that long while a leader stays in office.
 *
 * Invariant: it draws from a stream of its own, so the other seeds of a campaign do not depend on it.
 */

import { createPrng } from "#beam/base/index.ts";
import type { Action } from "#beam/world/input.ts";
import { clusterNodes } from "#beam/world/scenario.ts";
import type { World } from "#beam/world/world.ts";
import { atOnce, type Injection } from "./injection.ts";
import { nameOf, wait } from "./steps.ts";

const EVERY_NTH_SEED = 8;

/** The part of the fault phase that passes first, so that checkpoints have been replicated. */
const WARM_UP_SHARE = 0.45;

/** The fault with which this world's seed begins; empty for most seeds and scenarios. The healthy phase ends it. */
export function failoverFault(world: World, faultsUs: number): Injection {
  const [{ seed, scenario }, nodes] = [world, clusterNodes(world)];
  const { failoverUs } = scenario;
  if (seed % EVERY_NTH_SEED !== 0 || failoverUs === undefined || nodes.length < 3) return [];
  const victim = nameOf(world, createPrng(seed, "failover fault").nextBelow(nodes.length));
  const loss: Action =
    (seed / EVERY_NTH_SEED) % 2 === 0
      ? { kind: "crash_node", target: victim }
      : { kind: "partition", target: "network", group: [victim] };
  return [wait(Math.floor(faultsUs * WARM_UP_SHARE)), atOnce(() => [loss]), wait(2 * failoverUs)];
}
