/** Reading all entries of a map, which needs no comparison of keys. */

/**
 * A map's keys are always in sorted order.
 *
 * @difference Values and printing
 */

import type { Term } from "#beam/kernel/index.ts";
import { type ElixirMap, isTreeMap, type Treap } from "./kinds.ts";
import { METER } from "./meter.ts";

export type Entry = readonly [key: Term, value: Term];

/** In the order of the keys. A field that TypeScript code left undefined is absent. */
export function entriesOf(map: ElixirMap): Entry[] {
  const entries: Entry[] = [];
  if (isTreeMap(map)) collect(map.root, entries);
  else for (const key of Object.keys(map).sort()) if (map[key] !== undefined) entries.push([key, map[key]]);
  METER.work += entries.length;
  return entries;
}

function collect(tree: Treap, entries: Entry[]): void {
  for (let node = tree; node !== null; node = node[4]) {
    collect(node[3], entries);
    entries.push([node[0], node[1]]);
  }
}

export function mapSize(map: ElixirMap): number {
  if (isTreeMap(map)) return map.size;
  let size = 0;
  for (const value of Object.values(map)) if (value !== undefined) size++;
  return size;
}
