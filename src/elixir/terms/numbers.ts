/** Conversions between Elixir's numbers and JavaScript's `number` and `bigint`. */

import { error, type Term } from "#beam/kernel/index.ts";
import { type BigInteger, isBig, type WholeFloat } from "./kinds.ts";

const SAFE_MAX = BigInt(Number.MAX_SAFE_INTEGER);

/** Raises `badarith` for an infinity or NaN, which the BEAM does not have. */
export function float(value: number): Term {
  if (Number.isSafeInteger(value))
    return { $: "float", size: Math.abs(value), isNegative: value < 0 || Object.is(value, -0) };
  return Number.isFinite(value) ? value : error("badarith");
}

export function integer(value: bigint): Term {
  if (value <= SAFE_MAX && value >= -SAFE_MAX) return Number(value);
  return { $: "big", hex: (value < 0n ? -value : value).toString(16), isNegative: value < 0n };
}

/** `term` must be an integer. */
export function toBigInt(term: Term): bigint {
  if (typeof term === "number") return BigInt(term);
  const { hex, isNegative } = term as BigInteger;
  return isNegative ? -BigInt(`0x${hex}`) : BigInt(`0x${hex}`);
}

/** `term` must be a number. A big integer is rounded. */
export function toNumber(term: Term): number {
  if (typeof term === "number") return term;
  if (isBig(term)) return Number(toBigInt(term));
  const { size, isNegative } = term as WholeFloat;
  return isNegative ? -size : size;
}
