/** The day that the Tuning page offers, and on which the demo ends. Its band is recorded for this seed. */

export const DAY = { scenario: "tuning-day", seed: 42, seconds: 80 } as const;
