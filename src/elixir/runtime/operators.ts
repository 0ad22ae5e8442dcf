/** Arithmetic. Each operator tries small integers first, and is short enough for an engine to inline. */

import { error, type Term } from "#beam/kernel/index.ts";
import { isBig, isFloat, isInteger, isNumber, isSmall } from "../terms/kinds.ts";
import { float, integer, toBigInt, toNumber } from "../terms/numbers.ts";
import { compare } from "../terms/order.ts";
import { COST_NS, countWork } from "./work.ts";

function checked(term: Term): number {
  const value = isNumber(term) ? toNumber(term) : Number.NaN;
  return Number.isFinite(value) ? value : error("badarith");
}

function checkedBig(term: Term): bigint {
  if (isBig(term)) countWork(COST_NS.comparison + (term.hex.length >> 2) * COST_NS.step);
  return isInteger(term) ? toBigInt(term) : error("badarith");
}

const hasFloat = (a: Term, b: Term): boolean => isFloat(a) || isFloat(b);

export function add(a: Term, b: Term): Term {
  if (isSmall(a) && isSmall(b) && isSmall(a + b)) return a + b;
  return hasFloat(a, b) ? float(checked(a) + checked(b)) : integer(checkedBig(a) + checkedBig(b));
}

export function subtract(a: Term, b: Term): Term {
  if (isSmall(a) && isSmall(b) && isSmall(a - b)) return a - b;
  return hasFloat(a, b) ? float(checked(a) - checked(b)) : integer(checkedBig(a) - checkedBig(b));
}

/** Adding 0 here and below turns JavaScript's -0 into 0. */
export function multiply(a: Term, b: Term): Term {
  if (isSmall(a) && isSmall(b) && isSmall(a * b)) return a * b + 0;
  return hasFloat(a, b) ? float(checked(a) * checked(b)) : integer(checkedBig(a) * checkedBig(b));
}

export function divide(a: Term, b: Term): Term {
  return float(checked(a) / checked(b));
}

export function negate(a: Term): Term {
  return isFloat(a) ? float(-toNumber(a)) : subtract(0, a);
}

export function quotient(a: Term, b: Term): Term {
  if (b === 0) error("badarith");
  return isSmall(a) && isSmall(b) ? (a - (a % b)) / b + 0 : integer(checkedBig(a) / checkedBig(b));
}

export function remainder(a: Term, b: Term): Term {
  if (b === 0) error("badarith");
  return isSmall(a) && isSmall(b) ? (a % b) + 0 : integer(checkedBig(a) % checkedBig(b));
}

export function isLess(a: Term, b: Term): boolean {
  return typeof a === "number" && typeof b === "number" ? a < b : compare(a, b) < 0;
}

const isInt32 = (term: Term): term is number => typeof term === "number" && (term | 0) === term;

export function bitAnd(a: Term, b: Term): Term {
  return isInt32(a) && isInt32(b) ? a & b : integer(checkedBig(a) & checkedBig(b));
}

export function bitOr(a: Term, b: Term): Term {
  return isInt32(a) && isInt32(b) ? a | b : integer(checkedBig(a) | checkedBig(b));
}

export function bitXor(a: Term, b: Term): Term {
  return isInt32(a) && isInt32(b) ? a ^ b : integer(checkedBig(a) ^ checkedBig(b));
}

/** The size at which the BEAM refuses an integer. */
export const INTEGER_BITS_MAX = 4_194_240;

export function shiftLeft(a: Term, b: Term): Term {
  if (isInt32(a) && isInt32(b) && b > -32 && b < 22) return b < 0 ? a >> -b : a * (1 << b);
  if (a !== 0 && checkedBig(b) > INTEGER_BITS_MAX) error("system_limit");
  return integer(checkedBig(a) << checkedBig(b));
}
