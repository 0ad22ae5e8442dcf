/**
 * Arithmetic and bitwise functions of match specifications. Undefined is Erlang's `badarith`.
 *
 * Integers are exact at any size within an expression. A whole number counts as an integer: there is no 2.0 beside 2.
 */

import type { Term } from "../../kernel/index.ts";

/** A term, or an integer too large for a number. */
export type Value = Term | bigint;
type Operator = (...operands: Value[]) => number | bigint | undefined;

/** Erlang's integers end at about this many bits. */
const BITS_MAX = 1n << 25n;

export function isNumeric(value: Value): value is number | bigint {
  return typeof value === "number" || typeof value === "bigint";
}

export function isInteger(value: Value): value is number | bigint {
  return typeof value === "bigint" || Number.isInteger(value);
}

/** Outside an expression a large integer is the nearest number. */
export function toTerm(value: Value): Term {
  return typeof value === "bigint" ? Number(value) : value;
}

function onIntegers(compute: (a: bigint, b: bigint) => bigint | undefined): Operator {
  return (...operands) => {
    if (!operands.every(isInteger)) return undefined;
    const [a = 0n, b = 0n] = operands.map((operand) => BigInt(operand));
    const result = compute(a, b);
    return result !== undefined && Number.isSafeInteger(Number(result)) ? Number(result) : result;
  };
}

function onFloats(compute: (a: number, b: number) => number): Operator {
  return (...operands) => {
    if (!operands.every(isNumeric)) return undefined;
    const result = compute(Number(operands[0]), Number(operands[1]));
    // Adding zero turns -0 into 0.
    return Number.isFinite(result) ? result + 0 : undefined;
  };
}

function onNumbers(
  exact: (a: bigint, b: bigint) => bigint,
  float: (a: number, b: number) => number,
): Operator {
  return (...operands) => onIntegers(exact)(...operands) ?? onFloats(float)(...operands);
}

function shiftLeft(a: bigint, bits: bigint): bigint | undefined {
  if (a === 0n) return a;
  return bits > BITS_MAX ? undefined : a << bits;
}

/** By `name/arity`. */
export const ARITHMETIC: Readonly<Record<string, Operator>> = {
  "+/1": onNumbers(
    (a) => a,
    (a) => a,
  ),
  "-/1": onNumbers(
    (a) => -a,
    (a) => -a,
  ),
  "+/2": onNumbers(
    (a, b) => a + b,
    (a, b) => a + b,
  ),
  "-/2": onNumbers(
    (a, b) => a - b,
    (a, b) => a - b,
  ),
  "*/2": onNumbers(
    (a, b) => a * b,
    (a, b) => a * b,
  ),
  "//2": onFloats((a, b) => a / b),
  "abs/1": onNumbers((a) => (a < 0n ? -a : a), Math.abs),
  "trunc/1": onNumbers((a) => a, Math.trunc),
  // Halves round away from zero.
  "round/1": onNumbers(
    (a) => a,
    (a) => Math.sign(a) * Math.round(Math.abs(a)),
  ),
  "float/1": onFloats((a) => a),
  "div/2": onIntegers((a, b) => (b === 0n ? undefined : a / b)),
  "rem/2": onIntegers((a, b) => (b === 0n ? undefined : a % b)),
  "band/2": onIntegers((a, b) => a & b),
  "bor/2": onIntegers((a, b) => a | b),
  "bxor/2": onIntegers((a, b) => a ^ b),
  "bnot/1": onIntegers((a) => ~a),
  "bsl/2": onIntegers(shiftLeft),
  "bsr/2": onIntegers((a, b) => shiftLeft(a, -b)),
};
