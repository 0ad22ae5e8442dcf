/**
 * Gradient ascent by sign (iRprop−, Igel and Hüsken 2003). Each coordinate's step grows while its gradient keeps its sign and
 * shrinks when it flips, so no scale has to be known.
 */

const GROWTH = 1.2;
const SHRINKING = 0.5;

/** What there is at a place: how high it is, and how steep along each coordinate. */
export interface Slope {
  readonly height: number;
  readonly slope: ArrayLike<number>;
}

export interface Climb {
  readonly firstStep: number;
  readonly steps: number;
  /** Least and greatest coordinate. */
  readonly range: readonly [low: number, high: number];
}

/** The highest place seen on the way up. */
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
      // After a turn the coordinate waits once.
      before[i] = turn < 0 ? 0 : now;
      if (turn < 0) continue;
      place[i] = Math.min(high, Math.max(low, (place[i] as number) + Math.sign(now) * (step[i] as number)));
    }
  }
  return best;
}
