/** The day that the Tuning page offers, and on which the demo ends. Its band is recorded for this seed. */

/** After a change that alters this run, record it again with `npm run generate -- day`. */
export const DAY = { scenario: "tuning-day", seed: 42, seconds: 80 } as const;
