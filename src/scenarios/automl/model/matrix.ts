/** Column statistics that the preprocessing steps and the model families share. */

import type { Dataset } from "#ml/learning/index.ts";

export function columnMeans({ rows, featureCount, features }: Dataset): Float64Array {
  const means = new Float64Array(featureCount);
  for (let row = 0, at = 0; row < rows; row++)
    for (let i = 0; i < featureCount; i++) means[i] = (means[i] as number) + (features[at++] as number);
  return means.map((sum) => sum / rows);
}

export function columnVariances(
  { rows, featureCount, features }: Dataset,
  means: Float64Array,
): Float64Array {
  const sums = new Float64Array(featureCount);
  for (let row = 0, at = 0; row < rows; row++) {
    for (let i = 0; i < featureCount; i++) {
      const x = (features[at++] as number) - (means[i] as number);
      sums[i] = (sums[i] as number) + x * x;
    }
  }
  return sums.map((sum) => sum / rows);
}

/** XᵀX of the centred columns. */
export function scatterMatrix(
  { rows, featureCount: n, features }: Dataset,
  means: Float64Array,
): Float64Array {
  const matrix = new Float64Array(n * n);
  const centred = new Float64Array(n);
  for (let row = 0; row < rows; row++) {
    for (let i = 0; i < n; i++) centred[i] = (features[row * n + i] as number) - (means[i] as number);
    for (let i = 0; i < n; i++) {
      const x = centred[i] as number;
      for (let j = 0; j <= i; j++)
        matrix[i * n + j] = (matrix[i * n + j] as number) + x * (centred[j] as number);
    }
  }
  for (let i = 0; i < n; i++) for (let j = 0; j < i; j++) matrix[j * n + i] = matrix[i * n + j] as number;
  return matrix;
}

/**
 * Xᵀy of the centred columns for each output, and the sums of y. A row's y is its class, one-hot, or its value: one code
 * path serves both tasks, because regression has one output and the label 0.
 */
export function crossProducts(
  data: Dataset,
  means: Float64Array,
): { products: Float64Array[]; sums: Float64Array } {
  const { rows, featureCount: n, classCount, features, labels, targets } = data;
  const products = Array.from({ length: classCount }, () => new Float64Array(n));
  const sums = new Float64Array(classCount);
  for (let row = 0; row < rows; row++) {
    const label = labels[row] as number;
    const y = targets?.[row] ?? 1;
    const product = products[label] as Float64Array;
    sums[label] = (sums[label] as number) + y;
    for (let i = 0; i < n; i++)
      product[i] = (product[i] as number) + y * ((features[row * n + i] as number) - (means[i] as number));
  }
  return { products, sums };
}
