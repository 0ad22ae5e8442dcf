/** Values that the text of lesson 6 and its measurement share. */

import type { InputRecord } from "../../../../engine/world/input.ts";

export const scenario = "let-it-crash";
export const END_US = 4_600_000;
const crash = (strategy: string, atUs: number): InputRecord => ({
  atUs,
  action: { kind: "kill_process", target: `n1:${strategy}_b`, reason: "crash" },
});
export const inputs = [
  crash("one_for_one", 1_400_000),
  crash("rest_for_one", 1_800_000),
  crash("one_for_all", 2_300_000),
];
