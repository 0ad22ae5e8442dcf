/** Values that the text of lesson 15 and its measurement share. */

export const MINUTE_US = 60_000_000;
