/** Softmax and cross-entropy. `exp` and `ln` are those of `src/beam/numeric`, operation by operation, so that every bit agrees. */

import { DOUBLE, output, outputs } from "./places";

const LN2_HIGH: f64 = 0.6931471803691238;
const LN2_LOW: f64 = 1.9082149292705877e-10;
const UNDERFLOW_BELOW: f64 = -745.1332191019412;
const EXPONENT_BIAS: i32 = 1023;

let predicted: i32 = 0;

/** The class with the largest output of the newest row; the first one on a tie. */
export function prediction(): i32 {
  return predicted;
}

/** Turns the outputs into probabilities in place and returns the cross-entropy of the right class, in nats. */
export function softmaxLoss(label: i32): f64 {
  const end = output + ((<usize>outputs) << DOUBLE);
  // The maximum is found without a branch, which would be unpredictable. A NaN among the outputs reaches the sum anyway.
  let largest = v128.load64_splat(output);
  let best: i32 = 0;
  for (let k: i32 = 1; k < outputs; k++) {
    const x = v128.load64_splat(output + ((<usize>k) << DOUBLE));
    best += (k - best) & i32x4.extract_lane(f64x2.gt(x, largest), 0);
    largest = f64x2.pmax(largest, x);
  }
  predicted = best;
  const max = f64x2.extract_lane(largest, 0);
  const ofLabel = load<f64>(output + ((<usize>label) << DOUBLE)) - max;
  for (let at = output; at < end; at += 16) v128.store(at, exp(f64x2.sub(v128.load(at), f64x2.splat(max))));
  let sum: f64 = 0;
  for (let at = output; at < end; at += 8) sum += load<f64>(at);
  for (let at = output; at < end; at += 16) v128.store(at, f64x2.div(v128.load(at), f64x2.splat(sum)));
  return ln(sum) - ofLabel;
}

/** 1/14! down to 1/2!. */
const SERIES = memory.data<f64>([
  1.0 / 87178291200.0,
  1.0 / 6227020800.0,
  1.0 / 479001600.0,
  1.0 / 39916800.0,
  1.0 / 3628800.0,
  1.0 / 362880.0,
  1.0 / 40320.0,
  1.0 / 5040.0,
  1.0 / 720.0,
  1.0 / 120.0,
  1.0 / 24.0,
  1.0 / 6.0,
  1.0 / 2.0,
]);

/** eˣ for two x ≤ 0. Without a branch, so that the processor begins the next pair while it waits for this one. */
function exp(x: v128): v128 {
  const one = f64x2.splat(1);
  const scaled = f64x2.mul(x, f64x2.splat(Math.LOG2E));
  const above = f64x2.ceil(scaled);
  const k = f64x2.sub(above, v128.and(one, f64x2.gt(f64x2.sub(above, f64x2.splat(0.5)), scaled)));
  const high = f64x2.sub(x, f64x2.mul(k, f64x2.splat(LN2_HIGH)));
  const low = f64x2.mul(k, f64x2.splat(LN2_LOW));
  const r = f64x2.sub(high, low);
  const lost = f64x2.sub(f64x2.sub(high, r), low);
  let sum = v128.load64_splat(SERIES);
  sum = inline.always(fourTerms(sum, r, SERIES + 8));
  sum = inline.always(fourTerms(sum, r, SERIES + 40));
  sum = inline.always(fourTerms(sum, r, SERIES + 72));
  const y = f64x2.add(one, f64x2.add(r, f64x2.add(lost, f64x2.mul(f64x2.mul(r, r), sum))));
  // 2ᵏ⁺¹⁰⁰, which is never subnormal. Adding 2⁵² puts an integer into the low bits of a double.
  const power = i64x2.shl(f64x2.add(k, f64x2.splat(powerOfTwo(52) + <f64>(EXPONENT_BIAS + 100))), 52);
  const result = f64x2.mul(f64x2.mul(y, power), f64x2.splat(powerOfTwo(-100)));
  return v128.andnot(result, f64x2.lt(x, f64x2.splat(UNDERFLOW_BELOW)));
}

/** Four steps of Horner's rule, with the coefficients at this address. */
function fourTerms(sum: v128, r: v128, at: usize): v128 {
  const first = f64x2.add(f64x2.mul(sum, r), v128.load64_splat(at));
  const second = f64x2.add(f64x2.mul(first, r), v128.load64_splat(at, 8));
  const third = f64x2.add(f64x2.mul(second, r), v128.load64_splat(at, 16));
  return f64x2.add(f64x2.mul(third, r), v128.load64_splat(at, 24));
}

/** ln x for x ≥ 1. The softmax sum is in that range, because one of its terms is e⁰. */
function ln(x: f64): f64 {
  if (!(x > 0)) return NaN;
  if (x === Infinity) return x;
  const bits = reinterpret<i64>(x);
  let exponent = <i32>(bits >> 52) - EXPONENT_BIAS;
  let m = x * powerOfTwo(-exponent);
  if (m > Math.SQRT2) {
    m *= 0.5;
    exponent += 1;
  }
  const f = m - 1;
  const s = f / (2 + f);
  const halfSquare = 0.5 * f * f;
  const z = s * s;
  let sum: f64 = 2.0 / 23.0;
  sum = sum * z + 2.0 / 21.0;
  sum = sum * z + 2.0 / 19.0;
  sum = sum * z + 2.0 / 17.0;
  sum = sum * z + 2.0 / 15.0;
  sum = sum * z + 2.0 / 13.0;
  sum = sum * z + 2.0 / 11.0;
  sum = sum * z + 2.0 / 9.0;
  sum = sum * z + 2.0 / 7.0;
  sum = sum * z + 2.0 / 5.0;
  sum = sum * z + 2.0 / 3.0;
  const tail = s * (halfSquare + sum * z);
  const e = <f64>exponent;
  return e * LN2_HIGH - (halfSquare - (tail + e * LN2_LOW) - f);
}

/** 2ᵏ exactly, for −1022 ≤ k ≤ 1023. */
function powerOfTwo(k: i32): f64 {
  return reinterpret<f64>((<i64>(k + EXPONENT_BIAS)) << 52);
}
