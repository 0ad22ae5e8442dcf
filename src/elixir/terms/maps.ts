/** Maps: a record while all keys are plain atoms and few, which makes structs fast, and a treap otherwise. */

import type { Term } from "#beam/kernel/index.ts";
import { type ElixirMap, isMap, isTreeMap, type Treap, type TreeMap } from "./kinds.ts";
import { type Entry, entriesOf, mapSize } from "./map-entries.ts";
import { treapDelete, treapGet, treapPut } from "./treap.ts";

export const RECORD_KEYS_MAX = 32;

/** Keys that begin with `$` mark other kinds of term, and inherited names such as `constructor` would seem present. */
export function isRecordKey(key: Term): key is string {
  return typeof key === "string" && !key.startsWith("$") && !(key in Object.prototype);
}

/** Undefined when the key is absent. */
export function mapGet(map: ElixirMap, key: Term): Term {
  if (isTreeMap(map)) return treapGet(map.root, key);
  return typeof key === "string" && Object.hasOwn(map, key) ? map[key] : undefined;
}

export function mapPut(map: ElixirMap, key: Term, value: Term): ElixirMap {
  const isNew = mapGet(map, key) === undefined;
  if (isTreeMap(map))
    return { $: "map", size: map.size + Number(isNew), root: treapPut(map.root, key, value ?? null) };
  if (!isNew || (isRecordKey(key) && mapSize(map) < RECORD_KEYS_MAX))
    return { ...map, [key as string]: value ?? null };
  return treeOf([...entriesOf(map), [key, value]]);
}

export function mapDelete(map: ElixirMap, key: Term): ElixirMap {
  if (mapGet(map, key) === undefined) return map;
  if (!isTreeMap(map)) return mapOf(entriesOf(map).filter((entry) => entry[0] !== key));
  const rest: TreeMap = { $: "map", size: map.size - 1, root: treapDelete(map.root, key) };
  const mayFit = rest.size <= RECORD_KEYS_MAX && (rest.root === null || isRecordKey(rest.root[0]));
  return mayFit ? mapOf(entriesOf(rest)) : rest;
}

/** The last of two equal keys wins. */
export function mapOf(entries: readonly Entry[]): ElixirMap {
  if (entries.every(([key]) => isRecordKey(key))) {
    const record: Record<string, Term> = {};
    for (const [key, value] of entries) record[key as string] = value ?? null;
    if (entries.length <= RECORD_KEYS_MAX || mapSize(record) <= RECORD_KEYS_MAX) return record;
  }
  return treeOf(entries);
}

function treeOf(entries: readonly Entry[]): TreeMap {
  let root: Treap = null;
  let size = 0;
  for (const [key, value] of entries) {
    if (treapGet(root, key) === undefined) size++;
    root = treapPut(root, key, value ?? null);
  }
  return { $: "map", size, root };
}

/** The module of a struct, or undefined for any other term. */
export function structName(term: Term): string | undefined {
  const name = isMap(term) ? mapGet(term, "__struct__") : undefined;
  return typeof name === "string" ? name : undefined;
}
