/** Values that the text of lesson 10 and its measurement share. */

export const scenario = "eight-agents";
/** By then every team has had all its trials. */
export const END_US = 600_000;
export const TRIALS = 160;
/** The curve is looked at after so many trials. */
export const LOOKS = [4, 8, 12, 16, 24, 32] as const;
