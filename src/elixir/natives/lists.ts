/** The functions on lists that call no Elixir code. */

import type { Term } from "#beam/kernel/index.ts";
import { argumentError, badArgument } from "../runtime/errors.ts";
import { COST_NS, countComparisons, countWork } from "../runtime/work.ts";
import { isCons, isList, isTuple } from "../terms/kinds.ts";
import { cons, EMPTY, head, itemAt, itemsOf, lengthOf, listOf, tail } from "../terms/lists.ts";
import { compare, equal, same } from "../terms/order.ts";
import { integerArgument, listArgument } from "./arguments.ts";
import type { Functions, NativeModule } from "./native-module.ts";

function operand(list: Term): Term[] {
  const items = itemsOf(list) ?? argumentError("argument error");
  countWork(items.length * COST_NS.cell);
  return items;
}

/** For a function that builds a list from something else. */
export function countedList(items: readonly Term[]): Term {
  countWork(items.length * COST_NS.cell);
  return listOf(items);
}

function sorted(items: Term[], order: (a: Term, b: Term) => number): Term {
  countComparisons(items.length);
  return listOf(items.sort(order));
}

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

function flatten(list: Term): Term {
  const flat: Term[] = [];
  // A stack, because a list that is built by appending is as deep as it is long.
  const pending = operand(list).reverse();
  while (pending.length > 0) {
    const next = pending.pop();
    if (isList(next)) for (const item of operand(next).reverse()) pending.push(item);
    else flat.push(next);
  }
  return listOf(flat);
}

function split(count: Term, list: Term): Term {
  const taken: Term[] = [];
  let rest = list;
  for (let left = integerArgument(count, 1, 0); left > 0; left--) {
    const cell = isCons(rest) ? rest : badArgument(1, "out of range");
    taken.push(head(cell));
    rest = tail(cell);
  }
  return [countedList(taken), rest];
}

function findByKey(key: Term, position: Term, list: Term): Term {
  const index = integerArgument(position, 2, 1) - 1;
  const hasKey = (item: Term): boolean => isTuple(item) && index < item.length && equal(item[index], key);
  return listArgument(list, 3).find(hasKey) ?? false;
}

function sortByKey(position: Term, list: Term): Term {
  const index = integerArgument(position, 1, 1) - 1;
  const keyOf = (item: Term): Term =>
    isTuple(item) && index < item.length ? item[index] : badArgument(2, "not a list of tuples");
  return sorted(listArgument(list, 2), (a, b) => compare(keyOf(a), keyOf(b)));
}

export function isInList(wanted: Term, list: Term): boolean {
  let rest = list;
  let passed = 0;
  for (; isCons(rest) && !same(head(rest), wanted); rest = tail(rest)) passed++;
  countWork(passed * COST_NS.step);
  return isList(rest) ? isCons(rest) : badArgument(2, "not a list");
}

const LENGTH_MAX = 100_000_000;

const OPERATORS: Functions = { "++/2": (left, right) => listOf(operand(left), right), "--/2": subtract };

export const LIST_MODULES: readonly NativeModule[] = [
  { name: "Elixir.Kernel", functions: OPERATORS },
  { name: "erlang", functions: OPERATORS },
  {
    name: "elixir",
    functions: {
      "item_at/3": (list, index, otherwise) => {
        const position = integerArgument(index, 2);
        const item = itemAt(list, position < 0 ? position + lengthOf(list) : position);
        countWork(
          (item === undefined || position < 0 ? Math.max(0, lengthOf(list)) : position) * COST_NS.cell,
        );
        return item === undefined ? otherwise : item;
      },
    },
  },
  {
    name: "lists",
    functions: {
      "reverse/1": reverse,
      "reverse/2": reverse,
      "member/2": isInList,
      "flatten/1": flatten,
      "split/2": split,
      "keyfind/3": findByKey,
      "keysort/2": sortByKey,
      "duplicate/2": (count, item) =>
        countedList(new Array<Term>(integerArgument(count, 1, 0, LENGTH_MAX)).fill(item)),
      "sort/1": (list) => sorted(listArgument(list), (a, b) => compare(a, b)),
    },
  },
];
