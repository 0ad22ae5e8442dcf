/** Values that the text of lesson 2 and its measurement share. */

export const SWITCH_US = 5_000_000;
