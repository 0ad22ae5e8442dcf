/**
 * Updates in two dimensions, for the page. No aggregator reads them.
 *
 * The x axis is the mean direction in which the agents' training moved the model, before any attacker reversed it. The y axis
 * is the first principal direction of what is left. Both come from unit vectors, so that no large update takes them over.
 */

export type Arrow = {
  readonly x: number;
  readonly y: number;
  /** Euclidean length in all dimensions. */
  readonly norm: number;
};

const POWER_ITERATIONS = 4;

function dot(a: Float64Array, b: Float64Array): number {
  let sum = 0;
  for (let at = 0; at < a.length; at++) sum += (a[at] as number) * (b[at] as number);
  return sum;
}

/** The sum of the vectors, each times its factor, scaled to length 1 unless it is 0. */
function unitSum(vectors: readonly Float64Array[], factors: readonly number[]): Float64Array {
  const sum = new Float64Array(vectors[0]?.length ?? 0);
  for (const [i, vector] of vectors.entries()) {
    const factor = factors[i] as number;
    for (let at = 0; at < sum.length; at++) sum[at] = (sum[at] as number) + factor * (vector[at] as number);
  }
  const length = Math.sqrt(dot(sum, sum)) || 1;
  return sum.map((value) => value / length);
}

/** Returns the function that gives the arrow from `origin` to a model. */
export function projectionOf(
  origin: Float32Array,
  updates: readonly { readonly weights: Float32Array; readonly isPoisoned: boolean }[],
): (weights: Float32Array) => Arrow {
  const stepTo = (weights: Float32Array): Float64Array =>
    new Float64Array(weights).map((weight, at) => weight - (origin[at] as number));
  const trained = updates.map(({ weights, isPoisoned }) => unitSum([stepTo(weights)], [isPoisoned ? -1 : 1]));
  const xAxis = unitSum(
    trained,
    trained.map(() => 1),
  );
  // A start that depends only on the order of the agents keeps the picture from flipping between rounds.
  let factors = trained.map((_, i) => i - (trained.length - 1) / 2);
  let yAxis = xAxis;
  for (let iteration = 0; iteration < POWER_ITERATIONS; iteration++) {
    const direction = unitSum(trained, factors);
    yAxis = unitSum([direction, xAxis], [1, -dot(direction, xAxis)]);
    factors = trained.map((one) => dot(one, yAxis));
  }
  return (weights) => {
    const step = stepTo(weights);
    return { x: dot(step, xAxis), y: dot(step, yAxis), norm: Math.sqrt(dot(step, step)) };
  };
}
