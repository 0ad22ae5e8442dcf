/** The functions on lists that call no Elixir code. */

import type { Term } from "../../engine/kernel/index.ts";
import { argumentError } from "../runtime/errors.ts";
import { cons, EMPTY, itemsOf, listOf } from "../terms/lists.ts";
import { compare, same } from "../terms/order.ts";
import { listArgument } from "./arguments.ts";
import type { Functions, NativeModule } from "./native-module.ts";

const operand = (list: Term): Term[] => itemsOf(list) ?? argumentError("argument error");

function reverse(list: Term, end: Term = EMPTY): Term {
  let reversed = end;
  for (const item of listArgument(list)) reversed = cons(item, reversed);
  return reversed;
}

function subtract(left: Term, right: Term): Term {
  const items = operand(left);
  for (const unwanted of operand(right)) {
    const index = items.findIndex((item) => same(item, unwanted));
    if (index >= 0) items.splice(index, 1);
  }
  return listOf(items);
}

const OPERATORS: Functions = { "++/2": (left, right) => listOf(operand(left), right), "--/2": subtract };

export const LIST_MODULES: readonly NativeModule[] = [
  { name: "Elixir.Kernel", functions: OPERATORS },
  { name: "erlang", functions: OPERATORS },
  {
    name: "lists",
    functions: {
      "reverse/1": reverse,
      "reverse/2": reverse,
      "member/2": (wanted, list) => listArgument(list, 2).some((item) => same(item, wanted)),
      "sort/1": (list) => listOf(listArgument(list).sort((a, b) => compare(a, b))),
    },
  },
];
