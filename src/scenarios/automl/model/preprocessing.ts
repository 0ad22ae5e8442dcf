/** Preprocessing steps. Each is fitted on the rows it is given, and returns a function that transforms any rows. */

import { createPrng } from "#beam/base/index.ts";
import { dot, euclideanNorm, nextOpenUnit } from "#beam/numeric/index.ts";
import { type Dataset, type Layer, linearLayer } from "#ml/learning/index.ts";
import { columnMeans, columnVariances, crossProducts, scatterMatrix } from "./matrix.ts";

export interface Transform {
  (data: Dataset): Dataset;
  /** The same step, for exports. */
  readonly layer: () => Layer;
}

/** In scaled units; a column that was almost constant in training must not dominate. */
const CLIP = 6;
const POWER_ITERATIONS = 8;

export function fitStandardScaler(data: Dataset): Transform {
  const means = columnMeans(data);
  return rescale(means, columnVariances(data, means).map(Math.sqrt));
}

export function fitMinMaxScaler({ featureCount, features }: Dataset): Transform {
  const lows = new Float64Array(featureCount).fill(Number.POSITIVE_INFINITY);
  const highs = new Float64Array(featureCount).fill(Number.NEGATIVE_INFINITY);
  for (let at = 0; at < features.length; at++) {
    const i = at % featureCount;
    lows[i] = Math.min(lows[i] as number, features[at] as number);
    highs[i] = Math.max(highs[i] as number, features[at] as number);
  }
  return rescale(
    lows,
    highs.map((high, i) => high - (lows[i] as number)),
  );
}

function rescale(offsets: Float64Array, scales: Float64Array): Transform {
  const apply = (data: Dataset): Dataset => {
    const features = new Float32Array(data.features.length);
    for (let at = 0; at < features.length; at++) {
      const i = at % offsets.length;
      const x = ((data.features[at] as number) - (offsets[i] as number)) / (scales[i] || 1);
      features[at] = Math.max(-CLIP, Math.min(CLIP, x));
    }
    return { ...data, features };
  };
  const layer = (): Layer => ({
    kind: "rescale",
    offsets,
    scales: scales.map((scale) => scale || 1),
    clip: CLIP,
  });
  return Object.assign(apply, { layer });
}

/** Keeps the `count` columns with the highest F statistic: one-way ANOVA for classes, correlation for values. */
export function fitFeatureSelection(data: Dataset, count: number): Transform {
  const means = columnMeans(data);
  const { products, sums } = crossProducts(data, means);
  const explained = columnVariances(data, means).map((variance, i) => {
    const between = products.reduce((sum, product, label) => {
      const size = data.targets === undefined ? sums[label] || 1 : 1;
      return sum + ((product[i] as number) * (product[i] as number)) / size;
    }, 0);
    return variance > 0 ? between / variance : 0;
  });
  const kept = Array.from(explained.keys())
    .sort((a, b) => (explained[b] as number) - (explained[a] as number))
    .slice(0, count);
  const apply = (given: Dataset): Dataset => {
    const features = new Float32Array(given.rows * kept.length);
    for (let row = 0, at = 0; row < given.rows; row++)
      for (const column of kept) features[at++] = given.features[row * given.featureCount + column] as number;
    return { ...given, featureCount: kept.length, features };
  };
  const unit = (column: number): Float64Array => means.map((_, i) => Number(i === column));
  return Object.assign(apply, {
    layer: () =>
      linearLayer(
        kept.map(unit),
        kept.map(() => 0),
      ),
  });
}

/** Projects on the first `count` principal components, approximated by subspace iteration. */
export function fitPca(data: Dataset, count: number): Transform {
  const n = data.featureCount;
  const means = columnMeans(data);
  const scatter = scatterMatrix(data, means);
  const scatterRows = Array.from({ length: n }, (_, i) => scatter.subarray(i * n, (i + 1) * n));
  const source = createPrng("pca");
  let axes: Float64Array[] = Array.from({ length: count }, () => means.map(() => nextOpenUnit(source) - 0.5));
  for (let iteration = 0; iteration < POWER_ITERATIONS; iteration++)
    axes = orthonormal(axes.map((axis) => axis.map((_, i) => dot(scatterRows[i] as Float64Array, axis))));
  const apply = (given: Dataset): Dataset => {
    const features = new Float32Array(given.rows * count);
    const centred = new Float64Array(n);
    for (let row = 0, at = 0; row < given.rows; row++) {
      for (let i = 0; i < n; i++) centred[i] = (given.features[row * n + i] as number) - (means[i] as number);
      for (const axis of axes) features[at++] = dot(axis, centred);
    }
    return { ...given, featureCount: count, features };
  };
  return Object.assign(apply, {
    layer: () =>
      linearLayer(
        axes,
        axes.map((axis) => -dot(axis, means)),
      ),
  });
}

/** Gram–Schmidt, in place. A vector beyond the rank of the data becomes zero. */
function orthonormal(vectors: Float64Array[]): Float64Array[] {
  for (const [index, vector] of vectors.entries()) {
    const before = euclideanNorm(vector);
    for (const earlier of vectors.slice(0, index)) {
      const overlap = dot(earlier, vector);
      for (let i = 0; i < vector.length; i++)
        vector[i] = (vector[i] as number) - overlap * (earlier[i] as number);
    }
    const norm = euclideanNorm(vector);
    const factor = norm > 1e-9 * before ? 1 / norm : 0;
    for (let i = 0; i < vector.length; i++) vector[i] = factor * (vector[i] as number);
  }
  return vectors;
}
