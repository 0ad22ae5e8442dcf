/** The process dictionary. */

import type { Pid, Term } from "../../engine/kernel/index.ts";
import { deleteStored, dictionaryOf, putStored, storedAt, storedRows } from "../runtime/dictionary.ts";
import { context } from "../runtime/errors.ts";
import type { Tuple } from "../terms/kinds.ts";
import { listOf } from "../terms/lists.ts";
import { same } from "../terms/order.ts";
import type { Functions, NativeModule } from "./native-module.ts";

const own = (): string => dictionaryOf(context().self);
const rows = (): Tuple[] => storedRows(context(), own());
const orElse = (value: Term, otherwise: Term): Term => (value === undefined ? otherwise : value);
/** Elixir's functions cannot tell the value `:undefined` from an absent key. */
const defined = (value: Term, otherwise: Term = null): Term =>
  value === undefined || value === "undefined" ? otherwise : value;

const LISTING: Functions = {
  "get/0": () => listOf(rows()),
  "get_keys/0": () => listOf(rows().map(([key]) => key)),
  "get_keys/1": (value) => listOf(rows().flatMap((row) => (same(row[1], value) ? [row[0]] : []))),
};

export const DICTIONARY_MODULES: readonly NativeModule[] = [
  {
    name: "Elixir.Process",
    functions: {
      ...LISTING,
      "get/1": (key) => defined(storedAt(context(), own(), key)),
      "get/2": (key, otherwise) => defined(storedAt(context(), own(), key), otherwise),
      "put/2": (key, value) => defined(putStored(context(), own(), key, value)),
      "delete/1": (key) => defined(deleteStored(context(), own(), key)),
    },
  },
  {
    name: "erlang",
    functions: {
      ...LISTING,
      "get/1": (key) => orElse(storedAt(context(), own(), key), "undefined"),
      "put/2": (key, value) => orElse(putStored(context(), own(), key, value), "undefined"),
      "erase/1": (key) => orElse(deleteStored(context(), own(), key), "undefined"),
      "erase/0": () => {
        const all = rows();
        for (const [key] of all) deleteStored(context(), own(), key);
        return listOf(all);
      },
    },
  },
  {
    name: "elixir_process",
    functions: {
      "dictionary/1": (pid) => listOf(storedRows(context(), dictionaryOf(pid as Pid))),
    },
  },
];
