/** Values that the text of lesson 8 and its measurement share. */

import type { InputRecord } from "../../../../engine/world/input.ts";

export const scenario = "letters";
export const ALL_READ_US = 590_000;
/** n2 sends its letter to n3. */
export const X = "n2#22";

const clock = (target: string, offsetMs: number, atUs: number): InputRecord => ({
  atUs,
  action: { kind: "clock", target, offsetMs },
});
export const wrongClocks = [clock("n2", 50, 450_000), clock("n3", -50, 450_001)];

/** The events that the learner compares with X. */
export const EVENTS = ["n1#23", "n3#22", "n2#19", "n1#26", "n1#29", "n3#25", "n3#27"] as const;
