/** Checks of the arguments of native functions, with the BEAM's messages. Positions count from 1. */

import type { Term } from "#beam/kernel/index.ts";
import { badArgument } from "../runtime/errors.ts";
import { COST_NS, countWork } from "../runtime/work.ts";
import { textOf } from "../terms/binaries.ts";
import {
  atomName,
  isAtom,
  isBinary,
  isInteger,
  isNumber,
  isSmall,
  isTuple,
  type Tuple,
} from "../terms/kinds.ts";
import { itemsOf } from "../terms/lists.ts";
import { toNumber } from "../terms/numbers.ts";

/** It counts the work of going through the list. */
export function listArgument(term: Term, position = 1): Term[] {
  const items = itemsOf(term) ?? badArgument(position, "not a list");
  countWork(items.length * COST_NS.cell);
  return items;
}

export function tupleArgument(term: Term, position = 1): Tuple {
  return isTuple(term) ? term : badArgument(position, "not a tuple");
}

/** One character per byte. */
export function bytesArgument(term: Term, position = 1): string {
  return isBinary(term) ? term.bytes : badArgument(position, "not a binary");
}

export function textArgument(term: Term, position = 1): string {
  return isBinary(term) ? textOf(term) : badArgument(position, "not a binary");
}

/** The atom's name. */
export function atomArgument(term: Term, position = 1): string {
  return isAtom(term) ? atomName(term) : badArgument(position, "not an atom");
}

export function numberArgument(term: Term, position = 1): number {
  return isNumber(term) ? toNumber(term) : badArgument(position, "not a number");
}

/** An integer from `low` to `high`, both included. */
export function integerArgument(term: Term, position: number, low = -Infinity, high = Infinity): number {
  if (isSmall(term) && term >= low && term <= high) return term;
  return badArgument(position, isInteger(term) ? "out of range" : "not an integer");
}
