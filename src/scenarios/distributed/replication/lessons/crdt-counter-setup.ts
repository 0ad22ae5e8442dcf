/** Values that the text of lesson 24 and its measurement share. The partition is the scenario's own. */

export const CUT_US = 12_000_000;
export const HEAL_US = 26_000_000;
export const END_US = 29_000_000;
