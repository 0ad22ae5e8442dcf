/** Values that the text of lesson 14 and its measurement share. */

/** In ms: from where on the slowest 1 in 100 answers wake the light, the fair and the deep sleeper. */
export const THRESHOLDS = [85, 400, 1_000] as const;
