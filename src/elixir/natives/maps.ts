/** The functions on maps that call no Elixir code. */

import type { Term } from "#beam/kernel/index.ts";
import { argumentError } from "../runtime/errors.ts";
import { checkedMap, missingKey } from "../runtime/support.ts";
import { COST_NS, countWork } from "../runtime/work.ts";
import { type ElixirMap, isTuple } from "../terms/kinds.ts";
import { type Entry, entriesOf, mapSize } from "../terms/map-entries.ts";
import { mapDelete, mapGet, mapOf, mapPut } from "../terms/maps.ts";
import { listArgument } from "./arguments.ts";
import { countedList } from "./lists.ts";
import type { Functions, NativeModule } from "./native-module.ts";

const entry = (pair: Term): Entry =>
  isTuple(pair) && pair.length === 2 ? (pair as Entry) : argumentError("argument error");

function get(map: Term, key: Term, otherwise: Term = null): Term {
  const value = mapGet(checkedMap(map), key);
  return value === undefined ? otherwise : value;
}

const has = (map: Term, key: Term): boolean => mapGet(checkedMap(map), key) !== undefined;

function put(map: Term, key: Term, value: Term): ElixirMap {
  countWork(COST_NS.entry);
  return mapPut(checkedMap(map), key, value);
}

function remove(map: Term, key: Term): Term {
  countWork(COST_NS.entry);
  return mapDelete(checkedMap(map), key);
}

function fromList(list: Term): Term {
  const entries = listArgument(list).map(entry);
  countWork(entries.length * COST_NS.entry);
  return mapOf(entries);
}

function merge(left: Term, right: Term): Term {
  const [old, recent] = [checkedMap(left), checkedMap(right)];
  if (mapSize(old) >= mapSize(recent))
    return entriesOf(recent).reduce((map, [key, value]) => put(map, key, value), old);
  return entriesOf(old).reduce((map, [key, value]) => (has(map, key) ? map : put(map, key, value)), recent);
}

const SHARED: Functions = {
  "to_list/1": (map) => countedList(entriesOf(checkedMap(map))),
  "keys/1": (map) => countedList(entriesOf(checkedMap(map)).map(([key]) => key)),
  "values/1": (map) => countedList(entriesOf(checkedMap(map)).map(([, value]) => value)),
  "merge/2": merge,
};

export const MAP_MODULES: readonly NativeModule[] = [
  {
    name: "maps",
    functions: {
      ...SHARED,
      // An iterator holds its remaining pairs.
      "to_list/1": (map) =>
        isTuple(map) && map[0] === "iterator" ? map[1] : countedList(entriesOf(checkedMap(map))),
      "get/3": (key, map, otherwise) => get(map, key, otherwise),
      "put/3": (key, value, map) => put(map, key, value),
      "remove/2": (key, map) => remove(map, key),
      "from_list/1": fromList,
    },
  },
  {
    name: "Elixir.Map",
    functions: {
      ...SHARED,
      "get/2": get,
      "get/3": get,
      "put/3": put,
      "delete/2": remove,
      "has_key?/2": has,
      "fetch/2": (map, key) => (has(map, key) ? ["ok", get(map, key)] : "error"),
      "fetch!/2": (map, key) => (has(map, key) ? get(map, key) : missingKey(key, map)),
    },
  },
];
