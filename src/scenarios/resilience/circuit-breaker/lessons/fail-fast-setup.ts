/** Values that the text of lesson 13 and its measurement share. */

export const SECOND_US = 1_000_000;
export const SILENT_FROM_US = 5 * SECOND_US;
export const SILENT_TO_US = 25 * SECOND_US;
