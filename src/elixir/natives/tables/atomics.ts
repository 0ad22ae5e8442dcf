/** `:atomics`: arrays of 64-bit integers. They last as long as the node, since nothing tells when the last reference has gone. */

import type { Context, Ref, Term } from "#beam/kernel/index.ts";
import { badArgument } from "../../runtime/errors.ts";
import { isInteger, isRef, isTuple } from "../../terms/kinds.ts";
import { integer, toBigInt } from "../../terms/numbers.ts";
import { integerArgument, listArgument } from "../arguments.ts";
import type { Operations } from "./ets-store.ts";

/** The row of a reference is its `Shape`. That of `[reference, index]` is a value, and is absent while it is 0. */
const STORE = "$atomics";
const BITS = 64;
const SPAN = 1n << 64n;

type Shape = readonly [size: number, isSigned: boolean];

function shapeOf(ctx: Context, array: Term): Shape {
  const shape = isRef(array) && ctx.tableExists(STORE) ? ctx.tableGet(STORE, array) : undefined;
  return (shape as Shape | undefined) ?? badArgument(1, "invalid atomics reference");
}

const lowest = (isSigned: boolean): bigint => (isSigned ? -SPAN / 2n : 0n);

function valueArgument(term: Term, position: number, low: bigint, end = low + SPAN): bigint {
  if (!isInteger(term)) badArgument(position, "not an integer");
  const value = toBigInt(term);
  return value >= low && value < end ? value : badArgument(position, "out of range");
}

/** `change` is given the value and the lowest possible one. Its result wraps around. Returns the value before and after. */
function update(
  ctx: Context,
  array: Term,
  index: Term,
  change: (value: bigint, low: bigint) => bigint,
): Term[] {
  const [size, isSigned] = shapeOf(ctx, array);
  const key = [array as Ref, integerArgument(index, 2, 1, size)];
  const before = ctx.tableGet(STORE, key) ?? 0;
  const changed = change(toBigInt(before), lowest(isSigned));
  const after = integer(isSigned ? BigInt.asIntN(BITS, changed) : BigInt.asUintN(BITS, changed));
  if (after !== before) ctx.tablePut(STORE, key, after);
  return [before, after];
}

function adding(name: string, sign: bigint): Operations {
  const addGet = (ctx: Context, array: Term, index: Term, amount: Term): Term =>
    update(ctx, array, index, (value) => value + sign * valueArgument(amount, 3, lowest(true), SPAN))[1];
  return { [`${name}_get/3`]: addGet, [`${name}/3`]: withoutResult(addGet) };
}

function withoutResult(operation: Operations[string]): Operations[string] {
  return (ctx, ...args) => {
    operation(ctx, ...args);
    return "ok";
  };
}

const exchange = (ctx: Context, array: Term, index: Term, value: Term): Term =>
  update(ctx, array, index, (_value, low) => valueArgument(value, 3, low))[0];

function create(ctx: Context, given: Term, options: Term): Term {
  const size = integerArgument(given, 1, 1);
  let isSigned = true;
  for (const option of listArgument(options, 2)) {
    if (!isTuple(option) || option[0] !== "signed" || typeof option[1] !== "boolean")
      badArgument(2, "invalid option in list");
    isSigned = option[1];
  }
  const array = ctx.makeRef();
  ctx.tableNew(STORE, { access: "public", outlivesOwner: true });
  ctx.tablePut(STORE, array, [size, isSigned]);
  return array;
}

export const ATOMICS: Operations = {
  "new/2": create,
  "get/2": (ctx, array, index) => update(ctx, array, index, (value) => value)[0],
  "put/3": withoutResult(exchange),
  "exchange/3": exchange,
  ...adding("add", 1n),
  ...adding("sub", -1n),
  "compare_exchange/4": (ctx, ...[array, index, expected, desired]) => {
    const [before] = update(ctx, array, index, (value, low) => {
      const [wanted, next] = [valueArgument(expected, 3, low), valueArgument(desired, 4, low)];
      return value === wanted ? next : value;
    });
    return toBigInt(before) === toBigInt(expected) ? "ok" : before;
  },
  "info/1": (ctx, array) => {
    const [size, isSigned] = shapeOf(ctx, array);
    const low = lowest(isSigned);
    return { size, min: integer(low), max: integer(low + SPAN - 1n), memory: 40 + 8 * size };
  },
};
