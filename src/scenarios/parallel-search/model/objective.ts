/**
 * The loss after a short training run as a function of the learning rate: no progress if it is far too small, divergence if it
 * is too large, and a narrow valley in between. A rational function, so that it is bit-identical in every engine.
 */

/** Half the width of the valley at half its depth, as a share of the whole scale. */
const HALF_WIDTH = 0.04;
/** Training diverges beyond this distance above the optimum. */
const DIVERGES_AFTER = 0.1;

/** The regret, from 0 to 1, at a normalised position from 0 to 1 on the variable's scale. */
export function lossAt(place: number, optimum: number): number {
  const distance = place - optimum;
  if (distance > DIVERGES_AFTER) return 1;
  const steps = distance / HALF_WIDTH;
  return 1 - 1 / (1 + steps * steps);
}
