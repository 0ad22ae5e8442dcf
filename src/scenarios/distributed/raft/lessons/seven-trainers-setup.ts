/** Values that the text of lesson 9 and its measurement share. */

import type { InputRecord } from "../../../../engine/world/input.ts";

export const CHANGE_US = 1_600_000;
export const END_US = 3_200_000;
export const DEAD_IN_RUN = 3;
export const NODES = 7;
/** n7 hears everything 60 ms late. */
const slow: readonly InputRecord[] = Array.from({ length: NODES - 1 }, (_, i) => ({
  atUs: 900_000 + i,
  action: { kind: "link_quality", target: `n${i + 1}-n7`, delayMs: 60 },
}));

/** A slow node, some dead ones, and the wish for another batch size. */
export function inputsWith(dead: number): readonly InputRecord[] {
  const crashes = Array.from(
    { length: dead },
    (_, i): InputRecord => ({
      atUs: 1_000_000 + i,
      action: { kind: "crash_node", target: `n${NODES - 1 - i}` },
    }),
  );
  const change: InputRecord = {
    atUs: CHANGE_US,
    action: { kind: "propose", target: "batch_size", value: 128 },
  };
  return [...slow, ...crashes, change];
}
