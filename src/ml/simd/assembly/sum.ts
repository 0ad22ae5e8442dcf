/**
 * The inner loop of both directions: eight sums side by side, each Σ value · double, in four registers of two lanes.
 *
 * Each lane adds its own terms in ascending order, so it holds the same bits as a sum that is computed alone.
 */

import { DOUBLE, doubles, INTEGER } from "./places";

/** Number of sums computed side by side. Sixteen is slower, for lack of registers. */
const ABREAST = 8;

/**
 * For each of `width` columns of a matrix, computes the initial value at address `first` (0: none) plus
 * Σ values[n] · matrix[rows[n]][column] over n < `count`.
 */
// biome-ignore lint/complexity/useMaxParams: addresses, in the hottest loop of all
export function sumColumns(
  to: usize,
  first: usize,
  values: usize,
  rows: usize,
  count: i32,
  matrix: usize,
  width: i32,
): void {
  const stride = doubles(width);
  let column: i32 = 0;
  for (; column + ABREAST <= width; column += ABREAST) {
    const skip = doubles(column);
    let a = f64x2.splat(0);
    let b = a;
    let c = a;
    let d = a;
    if (first !== 0) {
      a = v128.load(first + skip);
      b = v128.load(first + skip, 16);
      c = v128.load(first + skip, 32);
      d = v128.load(first + skip, 48);
    }
    for (let n: usize = 0; n < <usize>count; n++) {
      const at = matrix + skip + <usize>load<i32>(rows + (n << INTEGER)) * stride;
      const x = v128.load64_splat(values + (n << DOUBLE));
      a = f64x2.add(a, f64x2.mul(x, v128.load(at)));
      b = f64x2.add(b, f64x2.mul(x, v128.load(at, 16)));
      c = f64x2.add(c, f64x2.mul(x, v128.load(at, 32)));
      d = f64x2.add(d, f64x2.mul(x, v128.load(at, 48)));
    }
    v128.store(to + skip, a);
    v128.store(to + skip, b, 16);
    v128.store(to + skip, c, 32);
    v128.store(to + skip, d, 48);
  }
  for (; column + 2 <= width; column += 2) {
    const skip = doubles(column);
    let pair = first === 0 ? f64x2.splat(0) : v128.load(first + skip);
    for (let n: usize = 0; n < <usize>count; n++) {
      const at = matrix + skip + <usize>load<i32>(rows + (n << INTEGER)) * stride;
      pair = f64x2.add(pair, f64x2.mul(v128.load64_splat(values + (n << DOUBLE)), v128.load(at)));
    }
    v128.store(to + skip, pair);
  }
  if (column < width) {
    const skip = doubles(column);
    let sum: f64 = first === 0 ? 0 : load<f64>(first + skip);
    for (let n: usize = 0; n < <usize>count; n++) {
      const at = matrix + skip + <usize>load<i32>(rows + (n << INTEGER)) * stride;
      sum += load<f64>(values + (n << DOUBLE)) * load<f64>(at);
    }
    store<f64>(to + skip, sum);
  }
}
