/** Preconditioned L-BFGS with a backtracking line search, for smooth convex functions. */

import { dot } from "#beam/numeric/index.ts";

const MEMORY = 10;
const ARMIJO = 1e-4;
/** It stops when a full step promises to lower the value by less than this share. */
const TOLERANCE = 4e-6;

export interface Problem {
  /** Returns the value, and writes the gradient. */
  readonly evaluate: (point: Float64Array, gradient: Float64Array) => number;
  /** Multiplies by an approximation of the inverse Hessian, in place. */
  readonly precondition: (vector: Float64Array) => void;
  readonly evaluationsMax: number;
}

interface Correction {
  readonly step: Float64Array;
  readonly change: Float64Array;
  readonly curvature: number;
}

export function minimise(problem: Problem, start: Float64Array): Float64Array {
  let [point, gradient] = [start, new Float64Array(start.length)];
  let value = problem.evaluate(point, gradient);
  let corrections: readonly Correction[] = [];
  for (let evaluations = 1; ;) {
    const ascent = ascentOf(problem, gradient, corrections);
    const slope = dot(ascent, gradient);
    if (!(slope > TOLERANCE * value)) return point;
    const [next, nextGradient] = [new Float64Array(start.length), new Float64Array(start.length)];
    for (let length = 1; ; length /= 4) {
      if (evaluations++ >= problem.evaluationsMax) return point;
      next.set(point);
      addScaled(next, ascent, -length);
      const nextValue = problem.evaluate(next, nextGradient);
      if (!(nextValue <= value - ARMIJO * length * slope)) continue;
      value = nextValue;
      break;
    }
    const [step, change] = [next.slice(), nextGradient.slice()];
    addScaled(step, point, -1);
    addScaled(change, gradient, -1);
    const curvature = dot(step, change);
    if (curvature > 0) corrections = [{ step, change, curvature }, ...corrections.slice(0, MEMORY - 1)];
    [point, gradient] = [next, nextGradient];
  }
}

/** The two-loop recursion. The newest correction comes first. */
function ascentOf(
  problem: Problem,
  gradient: Float64Array,
  corrections: readonly Correction[],
): Float64Array {
  const ascent = gradient.slice();
  const shares = corrections.map(({ step, change, curvature }) => {
    const share = dot(step, ascent) / curvature;
    addScaled(ascent, change, -share);
    return share;
  });
  problem.precondition(ascent);
  const [newest] = corrections;
  if (newest === undefined) return ascent;
  const scaled = newest.change.slice();
  problem.precondition(scaled);
  const scale = newest.curvature / dot(newest.change, scaled);
  for (let i = 0; i < ascent.length; i++) ascent[i] = (ascent[i] as number) * scale;
  for (let i = corrections.length - 1; i >= 0; i--) {
    const { step, change, curvature } = corrections[i] as Correction;
    addScaled(ascent, step, (shares[i] as number) - dot(change, ascent) / curvature);
  }
  return ascent;
}

function addScaled(sums: Float64Array, values: Float64Array, factor: number): void {
  for (let i = 0; i < sums.length; i++) sums[i] = (sums[i] as number) + factor * (values[i] as number);
}
