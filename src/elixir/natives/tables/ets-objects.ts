/** The functions of `:ets` that insert, read and delete objects by their keys, and step from key to key. */

import type { Context, Term } from "#beam/kernel/index.ts";
import { argumentError, badArgument } from "../../runtime/errors.ts";
import { COST_NS, countWork } from "../../runtime/work.ts";
import { isCons, isList, isTuple, type Tuple } from "../../terms/kinds.ts";
import { cons, EMPTY, itemsOf, listOf } from "../../terms/lists.ts";
import { compare, same } from "../../terms/order.ts";
import { integerArgument, tupleArgument } from "../arguments.ts";
import { isInList } from "../lists.ts";
import {
  allObjects,
  END_OF_TABLE,
  type EtsTable,
  type Operations,
  readable,
  refuseKey,
  writable,
} from "./ets-store.ts";

function objectArgument(table: EtsTable, term: Term): Tuple {
  const object = tupleArgument(term, 2);
  if (object.length === 0) badArgument(2, "is an empty tuple");
  return object.length < table.options.keypos ? argumentError("argument error") : object;
}

function objectsArgument(table: EtsTable, term: Term): Tuple[] {
  if (!isList(term)) return [objectArgument(table, term)];
  const objects = itemsOf(term);
  if (objects === undefined || !objects.every((object) => isTuple(object) && object.length > 0))
    badArgument(2, "not a non-empty tuple or a list of non-empty tuples");
  return objects.map((object) => objectArgument(table, object));
}

function insert(ctx: Context, table: EtsTable, objects: readonly Tuple[]): true {
  for (const object of objects) {
    const key = table.keyOf(object);
    const kept = table.isBag ? table.bucket(key) : EMPTY;
    if (table.options.type !== "bag" || !isInList(object, kept)) table.setBucket(key, cons(object, kept));
  }
  return table.save(ctx);
}

function lookupElement(ctx: Context, ...[handle, key, given, otherwise]: Term[]): Term {
  const table = readable(ctx, handle);
  const position = integerArgument(given, 3, 1);
  const elements = table.lookup(key).map((object) => {
    if (position > object.length) badArgument(3, "position is greater than the size of the object");
    return object[position - 1];
  });
  if (elements.length === 0) return otherwise === undefined ? refuseKey() : otherwise;
  return table.isBag ? listOf(elements) : elements[0];
}

function take(ctx: Context, handle: Term, key: Term): Tuple[] {
  const table = writable(ctx, handle);
  const objects = table.lookup(key);
  table.setBucket(key, EMPTY);
  table.save(ctx);
  return objects;
}

/** The key after `from`, or the first one when that is undefined. As on the BEAM, only an ordered set goes backwards. */
function neighbour(ctx: Context, table: EtsTable, from: Term, wantsBackwards: boolean): Term {
  const isLost = from !== undefined && !table.isOrdered && !isCons(table.bucket(from));
  if (isLost && !table.options.fixedBy.some((pid) => ctx.isAlive(pid))) refuseKey();
  const sign = wantsBackwards && table.isOrdered ? -1 : 1;
  let nearest: Term;
  for (let node = table.root; node !== null;) {
    const isBeyond: boolean = from === undefined || sign * compare(node[0], from, !table.isOrdered) > 0;
    if (isBeyond) nearest = node[0];
    node = isBeyond === sign > 0 ? node[3] : node[4];
  }
  return nearest;
}

function stepping(name: string, arity: number, wantsBackwards: boolean): Operations {
  const step =
    (result: (table: EtsTable, key: Term) => Term) =>
    (ctx: Context, handle: Term, from: Term): Term => {
      const table = readable(ctx, handle);
      const key = neighbour(ctx, table, from, wantsBackwards);
      return key === undefined ? END_OF_TABLE : result(table, key);
    };
  return {
    [`${name}/${arity}`]: step((_table, key) => key),
    [`${name}_lookup/${arity}`]: step((table, key) => [key, listOf(table.lookup(key))]),
  };
}

export const ETS_OBJECTS: Operations = {
  "insert/2": (ctx, handle, given) => {
    const table = writable(ctx, handle);
    return insert(ctx, table, objectsArgument(table, given));
  },
  "insert_new/2": (ctx, handle, given) => {
    const table = writable(ctx, handle);
    const objects = objectsArgument(table, given);
    return (
      !objects.some((object) => isCons(table.bucket(table.keyOf(object)))) && insert(ctx, table, objects)
    );
  },
  "lookup/2": (ctx, handle, key) => listOf(readable(ctx, handle).lookup(key)),
  "lookup_element/3": lookupElement,
  "lookup_element/4": lookupElement,
  "member/2": (ctx, handle, key) => isCons(readable(ctx, handle).bucket(key)),
  "tab2list/1": (ctx, handle) => {
    const objects = allObjects(readable(ctx, handle));
    countWork(objects.length * COST_NS.entry);
    return listOf(objects);
  },
  "take/2": (ctx, handle, key) => listOf(take(ctx, handle, key)),
  "delete/2": (ctx, handle, key) => {
    take(ctx, handle, key);
    return true;
  },
  "delete_object/2": (ctx, handle, given) => {
    const table = writable(ctx, handle);
    const object = objectArgument(table, given);
    const key = table.keyOf(object);
    table.setObjects(
      key,
      table.lookup(key).filter((other) => !same(other, object)),
    );
    return table.save(ctx);
  },
  "delete_all_objects/1": (ctx, handle) => {
    const table = writable(ctx, handle);
    table.root = null;
    table.size = 0;
    return table.save(ctx);
  },
  ...stepping("first", 1, false),
  ...stepping("next", 2, false),
  ...stepping("last", 1, true),
  ...stepping("prev", 2, true),
};
