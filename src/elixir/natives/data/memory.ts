/** Estimates of the memory that the BEAM would use. */

/**
 * `:erlang.memory`, the atom count and `:erts_debug.size` are estimates. A node never collects garbage.
 *
 * @difference Data modules
 */

import { isTagged, type Term } from "#beam/kernel/index.ts";
import { NODE_STORE, storedRows } from "../../runtime/dictionary.ts";
import { MACHINE } from "../../runtime/machine.ts";
import type { NativeModule } from "../native-module.ts";
import { allObjects, STORE_PREFIX, tableInStore } from "../tables/ets-store.ts";
import { wordsOf } from "../tables/ets-tables.ts";

const WORD_BYTES = 8;

/** `{bytes in processes, bytes in tables}`. */
function usage(): Term {
  const ctx = MACHINE.context;
  if (ctx === undefined) return [0, 0];
  const pids = ctx.processes();
  let [processBytes, tableWords] = [0, 0];
  for (const pid of pids) processBytes += ctx.processInfo(pid, "memory") as number;
  for (const store of ctx.tableNames()) {
    const table = store.startsWith(STORE_PREFIX) ? tableInStore(ctx, store) : undefined;
    if (table !== undefined) tableWords += wordsOf(allObjects(table));
  }
  return [processBytes, WORD_BYTES * tableWords];
}

/** The atoms that the node has made from text, and that no source names. */
function atomsMade(): Term {
  const rows = MACHINE.context === undefined ? [] : storedRows(MACHINE.context, NODE_STORE);
  return rows.filter(([key]) => isTagged(key, "atom")).length;
}

export const MEMORY_MODULES: readonly NativeModule[] = [
  {
    name: "elixir",
    functions: {
      "memory_usage/0": usage,
      "atoms_made/0": atomsMade,
      "process_count/0": () => MACHINE.context?.processes().length ?? 1,
    },
  },
  { name: "erts_debug", functions: { "size/1": wordsOf, "flat_size/1": wordsOf } },
];
