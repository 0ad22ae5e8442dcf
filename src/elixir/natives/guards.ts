/** The built-in functions that guards may use, under their names in `Kernel`, `:erlang` and `Bitwise`. */

import { error, type Term } from "#beam/kernel/index.ts";
import { argumentError, badArgument, raiseMessage, raiseNoProcess } from "../runtime/errors.ts";
import { inspected } from "../runtime/execution.ts";
import { type Code, MACHINE } from "../runtime/machine.ts";
import { nameOfNode } from "../runtime/node-names.ts";
import * as operators from "../runtime/operators.ts";
import { checkedMap, missingKey, valueAt } from "../runtime/support.ts";
import { COST_NS, countWork } from "../runtime/work.ts";
import { binary } from "../terms/binaries.ts";
import { bitSize } from "../terms/bits.ts";
import * as kinds from "../terms/kinds.ts";
import { head, lengthOf, tail } from "../terms/lists.ts";
import { mapSize } from "../terms/map-entries.ts";
import { mapGet, structName } from "../terms/maps.ts";
import { integer } from "../terms/numbers.ts";
import { equal, same } from "../terms/order.ts";
import { bytesArgument, integerArgument, numberArgument, tupleArgument } from "./arguments.ts";
import { isInList } from "./lists.ts";
import type { Functions, NativeModule } from "./native-module.ts";

const { add, isLess, multiply, negate, remainder, subtract } = operators;
const { isCons, isInteger, isSmall, isTuple } = kinds;

const rounding =
  (round: (value: number) => number) =>
  (term: Term): Term =>
    isInteger(term) ? term : integer(BigInt(round(numberArgument(term))));
const nonEmpty = (term: Term): kinds.List => (isCons(term) ? term : badArgument(1, "not a nonempty list"));
const bitsIn = (term: Term): kinds.Bitstring =>
  kinds.isBitstring(term) ? term : badArgument(1, "not a bitstring");

function element(tuple: Term, index: Term): Term {
  if (isTuple(tuple) && isSmall(index) && index >= 0 && index < tuple.length) return tuple[index];
  // Elixir adds 1 to the index first.
  if (!kinds.isNumber(index)) error("badarith");
  return tupleArgument(tuple, 2)[integerArgument(index, 1, 0, -1)];
}

/** It takes linear time on the BEAM. */
function length(list: Term): number {
  const count = lengthOf(list);
  if (count < 0) badArgument(1, "not a list");
  countWork(count * COST_NS.step);
  return count;
}

function binaryPart(whole: Term, start: Term, size: Term): Term {
  const bytes = bytesArgument(whole);
  const from = integerArgument(start, 2, 0, bytes.length);
  const to = from + integerArgument(size, 3, -from, bytes.length - from);
  return binary(bytes.slice(Math.min(from, to), Math.max(from, to)));
}

function nodeOf(term: Term): Term {
  if (!kinds.isPid(term) && !kinds.isRef(term)) badArgument(1, "not a pid");
  return nameOfNode(term.node);
}

const self = (): Term => MACHINE.self ?? MACHINE.context?.self ?? raiseNoProcess();

/** Those that `Kernel` and `:erlang` spell alike. */
const SHARED: Functions = {
  "+/2": add,
  "-/2": subtract,
  "*/2": multiply,
  "//2": operators.divide,
  "+/1": (a) => multiply(a, 1),
  "-/1": negate,
  "div/2": operators.quotient,
  "rem/2": remainder,
  "==/2": equal,
  "</2": isLess,
  ">/2": (a, b) => isLess(b, a),
  ">=/2": (a, b) => !isLess(a, b),
  "not/1": (a) => (typeof a === "boolean" ? !a : argumentError("argument error")),
  "abs/1": (a) => (numberArgument(a) < 0 || Object.is(numberArgument(a), -0) ? negate(a) : a),
  "max/2": (a, b) => (isLess(a, b) ? b : a),
  "min/2": (a, b) => (isLess(b, a) ? b : a),
  "round/1": rounding((value) => Math.sign(value) * Math.round(Math.abs(value))),
  "trunc/1": rounding(Math.trunc),
  "ceil/1": rounding(Math.ceil),
  "floor/1": rounding(Math.floor),
  "hd/1": (list) => head(nonEmpty(list)),
  "tl/1": (list) => tail(nonEmpty(list)),
  "length/1": length,
  "tuple_size/1": (tuple) => tupleArgument(tuple).length,
  "map_size/1": (map) => mapSize(checkedMap(map)),
  "byte_size/1": (bits) => bitsIn(bits).bytes.length,
  "bit_size/1": (bits) => bitSize(bitsIn(bits)),
  "binary_part/3": binaryPart,
  "self/0": self,
  "node/0": () =>
    MACHINE.context === undefined && MACHINE.compilerContext !== undefined ? "nonode@nohost" : nodeOf(self()),
  "node/1": nodeOf,
  "is_atom/1": kinds.isAtom,
  "is_binary/1": kinds.isBinary,
  "is_bitstring/1": kinds.isBitstring,
  "is_boolean/1": (term) => typeof term === "boolean",
  "is_float/1": kinds.isFloat,
  "is_function/1": kinds.isFun,
  "is_function/2": (term, arity) => kinds.isFun(term) && term.arity === arity,
  "is_integer/1": isInteger,
  "is_list/1": kinds.isList,
  "is_map/1": kinds.isMap,
  "is_number/1": kinds.isNumber,
  "is_pid/1": kinds.isPid,
  "is_port/1": () => false,
  "is_reference/1": kinds.isRef,
  "is_tuple/1": isTuple,
};

const isException = (term: Term): boolean =>
  structName(term) !== undefined && valueAt(term, "__exception__") === true;

const KERNEL: Functions = {
  ...SHARED,
  "!=/2": (a, b) => !equal(a, b),
  "===/2": same,
  "!==/2": (a, b) => !same(a, b),
  "<=/2": (a, b) => !isLess(b, a),
  "elem/2": element,
  "is_map_key/2": (map, key) => mapGet(checkedMap(map), key) !== undefined,
  "is_nil/1": (term) => term === null || term === undefined,
  "is_struct/1": (term) => structName(term) !== undefined,
  "is_struct/2": (term, name) => structName(term) === name,
  "is_non_struct_map/1": (term) => kinds.isMap(term) && structName(term) === undefined,
  "is_exception/1": isException,
  "is_exception/2": (term, name) => isException(term) && structName(term) === name,
};

const BITWISE: Functions = {
  "band/2": operators.bitAnd,
  "bor/2": operators.bitOr,
  "bxor/2": operators.bitXor,
  "bnot/1": (a) => operators.bitXor(a, -1),
  "bsl/2": operators.shiftLeft,
  "bsr/2": (a, b) => operators.shiftLeft(a, negate(b)),
};

const ERLANG: Functions = {
  ...SHARED,
  ...BITWISE,
  "/=/2": (a, b) => !equal(a, b),
  "=:=/2": same,
  "=/=/2": (a, b) => !same(a, b),
  "=</2": (a, b) => !isLess(b, a),
  "element/2": (index, tuple) => element(tuple, (isSmall(index) ? index : integerArgument(index, 1)) - 1),
  "is_map_key/2": (key, map) => mapGet(checkedMap(map), key) !== undefined,
  "map_get/2": (key, map) => {
    const value = mapGet(checkedMap(map), key);
    return value === undefined ? missingKey(key, map) : value;
  },
  "size/1": (term) => (isTuple(term) ? term.length : bitSize(bitsIn(term)) >> 3),
};

function range(first: Term, last: Term, step: Term): Term {
  if (!isInteger(first) || !isInteger(last) || !isInteger(step) || step === 0) return undefined;
  return { __struct__: "Elixir.Range", first, last, step };
}

/** `item in collection`, for a list or a range. */
function isMember(item: Term, collection: Term): boolean {
  if (structName(collection) === "Elixir.Range") {
    const { first, last, step } = collection as kinds.RecordMap;
    const [low, high] = isLess(0, step) ? [first, last] : [last, first];
    return (
      isInteger(item) &&
      !isLess(item, low) &&
      !isLess(high, item) &&
      remainder(subtract(item, first), step) === 0
    );
  }
  return isInList(item, collection);
}

function badRange(bounds: readonly Term[]): never {
  const [first, last, step] = bounds.map(inspected);
  const rule = step === undefined ? "" : " and the step to be a non-zero integer";
  const [form, given] = step === undefined ? ["", ""] : ["//step", `//${step}`];
  raiseMessage(
    "ArgumentError",
    `ranges (first..last${form}) expect both sides to be integers${rule}, got: ${first}..${last}${given}`,
  );
}

/** What the compiler's own macros expand to. */
const EXPANSIONS: Functions = {
  "truthy?/1": kinds.isTruthy,
  "member?/2": isMember,
  "range/2": (first, last) => range(first, last, isLess(last, first) ? -1 : 1) ?? badRange([first, last]),
  "range/3": (first, last, step) => range(first, last, step) ?? badRange([first, last, step]),
};

const BIT_OPERATORS = {
  "&&&/2": "band/2",
  "|||/2": "bor/2",
  "^^^/2": "bxor/2",
  "~~~/1": "bnot/1",
  "<<</2": "bsl/2",
  ">>>/2": "bsr/2",
};

export const GUARD_MODULES: readonly NativeModule[] = [
  { name: "Elixir.Kernel", guards: KERNEL },
  { name: "erlang", guards: ERLANG },
  { name: "Elixir.Bitwise", guards: BITWISE },
  {
    name: "Elixir.Bitwise",
    guards: Object.fromEntries(
      Object.entries(BIT_OPERATORS).map(([operator, name]) => [operator, BITWISE[name] as Code]),
    ),
  },
  { name: "elixir", guards: EXPANSIONS },
];
