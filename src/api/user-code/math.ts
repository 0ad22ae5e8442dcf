/** The functions of `Math` whose last bit differs between JavaScript engines, rebuilt on our own `exp`, `ln`, `sin` and `cos`. */

import { cos, exp, ln, power, sin } from "#beam/numeric/index.ts";

/** Integer exponents use multiplication, so that 2 ** 10 and (-3) ** 2 are exact. */
export function pow(base: number, exponent: number): number {
  if (typeof base === "bigint") return base ** exponent;
  if (exponent === 0.5) return Math.sqrt(base);
  if (!Number.isSafeInteger(exponent)) return power(base, exponent);
  let result = 1;
  for (let left = Math.abs(exponent), square = base; left > 0; left = Math.floor(left / 2), square *= square)
    if (left % 2 === 1) result *= square;
  return exponent < 0 ? 1 / result : result;
}

/** Exact where the result is an integer, as for `Math.log10(1000)`. */
function logarithm(base: number, x: number): number {
  const result = ln(x) / ln(base);
  return pow(base, Math.round(result)) === x ? Math.round(result) : result;
}

function cbrt(x: number): number {
  const root = Math.sign(x) * power(Math.abs(x), 1 / 3);
  return pow(Math.round(root), 3) === x ? Math.round(root) : root;
}

/** Kahan's corrections keep both accurate near 0. */
function expm1(x: number): number {
  const e = exp(x);
  if (e === 1) return x;
  return Math.abs(x) > 1 ? e - 1 : ((e - 1) * x) / ln(e);
}

function log1p(x: number): number {
  const sum = 1 + x;
  if (sum === 1) return x;
  return Math.abs(x) > 1 ? ln(sum) : (ln(sum) * x) / (sum - 1);
}

function tanh(x: number): number {
  const e = expm1(-2 * Math.abs(x));
  return (Math.sign(x) * -e) / (2 + e);
}

/** Halves the angle three times, after which the Taylor series needs ten terms. */
function atan(x: number): number {
  if (Math.abs(x) > 1) return (Math.sign(x) * Math.PI) / 2 - atan(1 / x);
  let t = x;
  for (let i = 0; i < 3; i++) t /= 1 + Math.sqrt(1 + t * t);
  let sum = 0;
  for (let n = 19; n >= 1; n -= 2) sum = 1 / n - t * t * sum;
  return 8 * t * sum;
}

function atan2(y: number, x: number): number {
  if (x === 0) return (Math.sign(y) * Math.PI) / 2;
  if (x > 0) return atan(y / x);
  return atan(y / x) + (y < 0 ? -Math.PI : Math.PI);
}

function asinh(x: number): number {
  const size = Math.abs(x);
  return Math.sign(x) * log1p(size + size / (1 / size + Math.sqrt(1 + 1 / (size * size))));
}

export const PORTABLE_MATH = {
  exp,
  expm1,
  log: ln,
  log1p,
  log2: (x: number) => logarithm(2, x),
  log10: (x: number) => logarithm(10, x),
  pow,
  cbrt,
  hypot: (...values: number[]) => Math.sqrt(values.reduce((sum, x) => sum + x * x, 0)),
  sin,
  cos,
  tan: (x: number) => sin(x) / cos(x),
  asin: (x: number) => atan2(x, Math.sqrt((1 - x) * (1 + x))),
  acos: (x: number) => atan2(Math.sqrt((1 - x) * (1 + x)), x),
  atan,
  atan2,
  sinh: (x: number) => (expm1(x) - expm1(-x)) / 2,
  cosh: (x: number) => (exp(x) + exp(-x)) / 2,
  tanh,
  asinh,
  acosh: (x: number) => ln(x + Math.sqrt((x - 1) * (x + 1))),
  atanh: (x: number) => (log1p(x) - log1p(-x)) / 2,
} satisfies Partial<Math>;
