/**
 * Cholesky factorisation of a symmetric positive definite matrix, for solving linear systems and for correlated sampling.
 * Matrices are square, flat and row-major; entries above the diagonal are never read.
 */

/** The L with L·Lᵀ = matrix; undefined where the matrix is not positive definite in double precision. */
export function choleskyFactor(matrix: Float64Array, size: number): Float64Array | undefined {
  const factor = new Float64Array(size * size);
  for (let i = 0; i < size; i++) {
    for (let j = 0; j <= i; j++) {
      let sum = matrix[i * size + j] as number;
      for (let k = 0; k < j; k++) sum -= (factor[i * size + k] as number) * (factor[j * size + k] as number);
      if (j < i) factor[i * size + j] = sum / (factor[j * size + j] as number);
      else if (sum > 0) factor[i * size + i] = Math.sqrt(sum);
      else return undefined;
    }
  }
  return factor;
}

/** Turns b into the x with L·x = b. */
export function solveLowerInPlace(factor: Float64Array, b: Float64Array): void {
  const size = b.length;
  for (let i = 0; i < size; i++) {
    let sum = b[i] as number;
    for (let k = 0; k < i; k++) sum -= (factor[i * size + k] as number) * (b[k] as number);
    b[i] = sum / (factor[i * size + i] as number);
  }
}

/** Turns b into the x with Lᵀ·x = b. */
export function solveUpperInPlace(factor: Float64Array, b: Float64Array): void {
  const size = b.length;
  for (let i = size - 1; i >= 0; i--) {
    const solved = (b[i] as number) / (factor[i * size + i] as number);
    b[i] = solved;
    for (let k = 0; k < i; k++) b[k] = (b[k] as number) - (factor[i * size + k] as number) * solved;
  }
}

/** The lower half of (L·Lᵀ)⁻¹, with zeros above. */
export function inverseOf(factor: Float64Array, size: number): Float64Array {
  const root = invertLower(factor, size);
  const inverse = new Float64Array(size * size);
  for (let k = 0; k < size; k++) {
    for (let i = 0; i <= k; i++) {
      const share = root[k * size + i] as number;
      for (let j = 0; j <= i; j++)
        inverse[i * size + j] = (inverse[i * size + j] as number) + share * (root[k * size + j] as number);
    }
  }
  return inverse;
}

/** L⁻¹, lower triangular too. */
function invertLower(factor: Float64Array, size: number): Float64Array {
  const inverse = new Float64Array(size * size);
  for (let i = 0; i < size; i++) {
    const diagonal = factor[i * size + i] as number;
    for (let k = 0; k < i; k++) {
      const share = (factor[i * size + k] as number) / diagonal;
      for (let j = 0; j <= k; j++)
        inverse[i * size + j] = (inverse[i * size + j] as number) - share * (inverse[k * size + j] as number);
    }
    inverse[i * size + i] = 1 / diagonal;
  }
  return inverse;
}

/** L·z. */
export function timesLower(factor: Float64Array, z: ArrayLike<number>): Float64Array {
  const size = z.length;
  const product = new Float64Array(size);
  for (let i = 0; i < size; i++) {
    let sum = 0;
    for (let k = 0; k <= i; k++) sum += (factor[i * size + k] as number) * (z[k] as number);
    product[i] = sum;
  }
  return product;
}
