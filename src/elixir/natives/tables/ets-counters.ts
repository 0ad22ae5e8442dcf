/** The functions of `:ets` that change elements of one object in place. */

import type { Context, Term } from "#beam/kernel/index.ts";
import { badArgument } from "../../runtime/errors.ts";
import { add, isLess } from "../../runtime/operators.ts";
import { isInteger, isList, isSmall, isTuple } from "../../terms/kinds.ts";
import { itemsOf, listOf } from "../../terms/lists.ts";
import { tupleArgument } from "../arguments.ts";
import { type EtsTable, type Operations, refuseKey, refuseType, writable } from "./ets-store.ts";

/** A copy of the key's object, or else of the default with that key. Undefined when there is neither. */
function editable(table: EtsTable, key: Term, initial: Term): Term[] | undefined {
  if (table.isBag) refuseType();
  const fresh = initial === undefined ? undefined : [...tupleArgument(initial, 4)];
  const [found] = table.lookup(key);
  if (found !== undefined) return [...found];
  if (fresh === undefined) return undefined;
  if (fresh.length < table.options.keypos) badArgument(4, "default tuple too small");
  fresh[table.options.keypos - 1] = key;
  return fresh;
}

function indexOf(table: EtsTable, object: readonly Term[], position: Term): number {
  if (position === table.options.keypos) badArgument(3, "the position is the same as the key position");
  if (isSmall(position) && position >= 1 && position <= object.length) return position - 1;
  return badArgument(3, "the position in the update operation is out of range");
}

/** `operation` is `{position, increment}` or `{position, increment, threshold, value after the threshold}`. */
function count(table: EtsTable, object: Term[], operation: Term): Term {
  if (!isTuple(operation) || ![2, 4].includes(operation.length) || !operation.every(isInteger))
    badArgument(3, "not a valid update operation");
  const [position, increment, threshold, reset] = operation;
  const index = indexOf(table, object, position);
  if (!isInteger(object[index]))
    badArgument(3, "the value in the given position, in the object, is not an integer");
  const sum = add(object[index], increment);
  const isOver =
    threshold !== undefined && (isLess(increment, 0) ? isLess(sum, threshold) : isLess(threshold, sum));
  object[index] = isOver ? reset : sum;
  return object[index];
}

function store(ctx: Context, table: EtsTable, object: readonly Term[]): true {
  table.setObjects(table.keyOf(object), [object]);
  return table.save(ctx);
}

function updateCounter(ctx: Context, ...[handle, key, given, initial]: Term[]): Term {
  const table = writable(ctx, handle);
  const object = editable(table, key, initial) ?? refuseKey();
  const operations = itemsOf(given) ?? [isInteger(given) ? [table.options.keypos + 1, given] : given];
  const results = operations.map((operation) => count(table, object, operation));
  store(ctx, table, object);
  return isList(given) ? listOf(results) : results[0];
}

function updateElement(ctx: Context, ...[handle, key, given, initial]: Term[]): Term {
  const table = writable(ctx, handle);
  const object = editable(table, key, initial);
  if (object === undefined) return false;
  for (const change of itemsOf(given) ?? [given]) {
    if (!isTuple(change) || change.length !== 2) badArgument(3, "is not a valid element specification");
    object[indexOf(table, object, change[0])] = change[1];
  }
  return store(ctx, table, object);
}

export const ETS_COUNTERS: Operations = {
  "update_counter/3": updateCounter,
  "update_counter/4": updateCounter,
  "update_element/3": updateElement,
  "update_element/4": updateElement,
};
