/**
 * Which pods have lost their machines in an outage. The list is a record on the disk of the control plane's node, so that it
 * also reaches a control plane that is down or restarting when the outage begins.
 */

import { type Context, isDamaged, type Node, type Term } from "#beam/kernel/index.ts";
import type { Cluster } from "./cluster.ts";

const STRANDED_KEY = "stranded";

function ordinalsIn(record: Term): readonly number[] | undefined {
  return isDamaged(record) ? undefined : (record as readonly number[] | undefined);
}

/** Called by an action, from outside the simulation. */
export function recordOutage({ disk }: Node, ordinals: readonly number[], isOver: boolean): void {
  const others = (ordinalsIn(disk.get(STRANDED_KEY)) ?? []).filter((one) => !ordinals.includes(one));
  disk.put(STRANDED_KEY, isOver ? others : [...others, ...ordinals]);
}

export function readOutages(ctx: Context, cluster: Cluster): Cluster {
  const stranded = ordinalsIn(ctx.diskGet(STRANDED_KEY));
  return stranded === undefined ? cluster : { ...cluster, stranded };
}

/** A new container proves that its machine is back, also if a user restarted the node without ending the outage. */
export function withMachineBack(ctx: Context, before: Cluster, ordinal: number): Cluster {
  const cluster = readOutages(ctx, before);
  if (!cluster.stranded?.includes(ordinal)) return cluster;
  const stranded = cluster.stranded.filter((other) => other !== ordinal);
  ctx.diskPut(STRANDED_KEY, stranded);
  return { ...cluster, stranded };
}
