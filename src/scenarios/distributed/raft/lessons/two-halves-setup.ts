/** Values that the text of lesson 7 and its measurement share. */

export const CUT_US = 1_500_000;
export const HEAL_US = 2_300_000;
