/** The theory that tests compare synchronous training with. */

/** Mean time of a synchronous step when each worker is slow by chance: the slowest of all sets the pace. */
export function expectedStepUs(
  workers: number,
  stepUs: number,
  slow: { readonly share: number; readonly factor: number },
): number {
  let nobodyIsSlow = 1;
  for (let i = 0; i < workers; i++) nobodyIsSlow *= 1 - slow.share;
  return stepUs * (1 + (1 - nobodyIsSlow) * (slow.factor - 1));
}
