/** Keyword lists and maps of which some or all entries are unknown. */

import type { Term } from "#beam/kernel/index.ts";
import { isMap, isTuple } from "../terms/kinds.ts";
import { mapGet } from "../terms/maps.ts";
import { same } from "../terms/order.ts";
import type { Evaluation } from "./evaluation.ts";
import { describe, isSpread, itemsOrSpread, type Unknown } from "./unknown.ts";

/** What the known entries say; undefined if none has the key. */
export function knownOption(options: Term, key: Term): Term {
  if (isMap(options)) return mapGet(options, key);
  const pair = itemsOrSpread(options)?.find(
    (item) => isTuple(item) && item.length === 2 && same(item[0], key),
  );
  return isTuple(pair) ? pair[1] : undefined;
}

/** Unknown entries count as a setting, whose default is what the entries after them say. */
export function optionIn(run: Evaluation, options: Term, key: Term, otherwise: Term = null): Term {
  const known = knownOption(options, key);
  const value = known === undefined ? otherwise : known;
  const first = itemsOrSpread(options)?.find(
    (item) => isSpread(item) || (isTuple(item) && same(item[0], key)),
  );
  if (first === undefined || isTuple(first)) return value;
  return run.assumptions.setting(`${(first as Unknown).label}[${describe(key)}]`, value);
}
