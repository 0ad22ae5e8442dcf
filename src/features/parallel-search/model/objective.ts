/**
 * The loss after a short training, by learning rate: nothing is learnt when it is far too small, everything is lost when it
 * is too large, and between lies a narrow valley. A rational function, so that its bits are the same everywhere.
 */

/** Half the width of the valley at half its depth, as a share of the whole scale. */
const HALF_WIDTH = 0.04;
/** So far above the optimum a training diverges. */
const DIVERGES_AFTER = 0.1;

/** What is lost against the best there is, 0 to 1, at a place between 0 and 1 on the scale of the variable. */
export function lossAt(place: number, optimum: number): number {
  const distance = place - optimum;
  if (distance > DIVERGES_AFTER) return 1;
  const steps = distance / HALF_WIDTH;
  return 1 - 1 / (1 + steps * steps);
}
