/** Values that the text of lesson 13 and its measurement share. */

export const SILENT_FROM_US = 5_000_000;
export const SILENT_TO_US = 25_000_000;
