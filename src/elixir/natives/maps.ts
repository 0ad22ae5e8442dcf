/** The functions on maps that call no Elixir code. */

import type { Term } from "../../engine/kernel/index.ts";
import { badArgument } from "../runtime/errors.ts";
import { checkedMap } from "../runtime/support.ts";
import { isTuple } from "../terms/kinds.ts";
import { listOf } from "../terms/lists.ts";
import { type Entry, entriesOf } from "../terms/map-entries.ts";
import { mapDelete, mapOf, mapPut } from "../terms/maps.ts";
import { listArgument } from "./arguments.ts";
import type { NativeModule } from "./native-module.ts";

const entry = (pair: Term): Entry =>
  isTuple(pair) && pair.length === 2 ? (pair as Entry) : badArgument(1, "not a list of pairs");

export const MAP_MODULES: readonly NativeModule[] = [
  {
    name: "maps",
    functions: {
      "put/3": (key, value, map) => mapPut(checkedMap(map), key, value),
      "remove/2": (key, map) => mapDelete(checkedMap(map), key),
      "to_list/1": (map) => listOf(entriesOf(checkedMap(map))),
      "from_list/1": (list) => mapOf(listArgument(list).map(entry)),
      "merge/2": (left, right) =>
        entriesOf(checkedMap(right)).reduce((map, [key, value]) => mapPut(map, key, value), checkedMap(left)),
    },
  },
];
