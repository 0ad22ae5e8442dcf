/**
 * Gradient ascent by sign (iRprop−, Igel and Hüsken 2003). Each coordinate's step grows while its gradient keeps its sign and
 * shrinks when it flips, so no scale has to be known.
 */

const GROWTH = 1.2;
const SHRINKING = 0.5;

/** A function's value (`height`) and gradient (`slope`) at a point. */
export interface Slope {
  readonly height: number;
  readonly slope: ArrayLike<number>;
}

export interface Climb {
  readonly firstStep: number;
  readonly steps: number;
  /** The bounds of every coordinate. */
  readonly range: readonly [low: number, high: number];
}

/** Returns the highest point visited during the ascent. */
export function climb(
  start: ArrayLike<number>,
  slopeAt: (place: Float64Array) => Slope,
  { firstStep, steps, range: [low, high] }: Climb,
): Float64Array {
  const place = Float64Array.from(start);
  const step = new Float64Array(place.length).fill(firstStep);
  const before = new Float64Array(place.length);
  let best = place.slice();
  let most = Number.NEGATIVE_INFINITY;
  for (let taken = 0; taken <= steps; taken++) {
    const { height, slope } = slopeAt(place);
    if (height > most) [best, most] = [place.slice(), height];
    for (let i = 0; i < place.length; i++) {
      const now = slope[i] as number;
      const turn = now * (before[i] as number);
      if (turn !== 0) step[i] = (step[i] as number) * (turn > 0 ? GROWTH : SHRINKING);
      // After its gradient changes sign, a coordinate skips one step.
      before[i] = turn < 0 ? 0 : now;
      if (turn < 0) continue;
      place[i] = Math.min(high, Math.max(low, (place[i] as number) + Math.sign(now) * (step[i] as number)));
    }
  }
  return best;
}
