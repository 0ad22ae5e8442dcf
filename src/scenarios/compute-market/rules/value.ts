/** What a credit is worth: a reduction of the validation loss by 0.01%. A share, so that prices stay comparable as loss falls. */

/** The validation rows on which all agents measure a loss. */
export const SAMPLE_ROWS = 128;

const CREDITS_PER_LOSS = 10_000;

/** Negative if the loss rises. */
export function creditsFor(lossBefore: number, lossAfter: number): number {
  return Math.round((CREDITS_PER_LOSS * (lossBefore - lossAfter)) / Math.max(1, lossBefore));
}
