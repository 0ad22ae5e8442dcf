/** Values that the text of lesson 21 and its measurement share. */

import type { InputRecord } from "../../../../engine/world/input.ts";

export const CUT_US = 2_000_000;
export const HEAL_US = 6_000_000;
export const END_US = 7_000_000;

export const PARAMETERS = {
  clientsPerNode: 1,
  keys: 1,
  thinkMs: 70,
  timeoutMs: 150,
  staleReadsPercent: 50,
  leaseReadsPercent: 0,
};

export const PARTITION: readonly InputRecord[] = [
  { atUs: CUT_US, action: { kind: "partition", target: "network", group: ["n4", "n5"] } },
  { atUs: HEAL_US, action: { kind: "heal_all", target: "network" } },
];
