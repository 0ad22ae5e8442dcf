/** Values that the text of lesson 22 and its measurement share. */

/** The coordinator of the first transaction that is prepared everywhere after this time crashes. */
export const WATCH_FROM_US = 3_000_000;
export const RESTART_US = 9_000_000;
export const END_US = 11_000_000;
