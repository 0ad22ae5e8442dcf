/** Values that the text of lesson 2 and its measurement share. */

export const SECOND_US = 1_000_000;
export const SWITCH_US = 5 * SECOND_US;
