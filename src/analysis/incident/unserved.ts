/** Measures how long a user's service was down together with its clients, which run on its nodes and so could count no failure. */

import { hasClientsOnNodes, memberNodes } from "../../platform/cluster/index.ts";
import type { Run } from "../run/run.ts";
import type { Impact } from "./incident.ts";

/** The time between `fromUs` and `toUs` in which every node was down or paused. Undefined if there is none, or the clients run outside. */
export function measureUnserved({ world, faults }: Run, fromUs: number, toUs: number): Impact["unserved"] {
  if (!hasClientsOnNodes(world.nodes)) return undefined;
  const endUs = Math.min(toUs, world.nowUs);
  const outages = world.outages.items.filter(({ peer }) => peer === null);
  const pauses = faults.filter(({ effect }) => effect === "pause");
  const isStopped = (index: number, name: string, atUs: number): boolean =>
    outages.findLast((one) => one.node === index && one.atUs <= atUs)?.isOver === false ||
    pauses.some((one) => one.nodes.includes(name) && one.fromUs <= atUs && atUs < (one.toUs ?? Infinity));
  const changesUs = [
    ...outages.map(({ atUs }) => atUs),
    ...pauses.flatMap((one) => [one.fromUs, one.toUs ?? 0]),
  ];
  const timesUs = [fromUs, ...changesUs.filter((us) => us > fromUs && us < endUs).sort((a, b) => a - b)];
  const members = memberNodes(world.nodes);
  let totalUs = 0;
  for (const [at, atUs] of timesUs.entries())
    if (members.every(({ index, name }) => isStopped(index, name, atUs)))
      totalUs += Math.max(0, (timesUs[at + 1] ?? endUs) - atUs);
  const isDown = endUs === world.nowUs && members.every(({ up, paused }) => !up || paused);
  return totalUs > 0 ? { us: totalUs, isDown } : undefined;
}
