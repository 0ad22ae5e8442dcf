/** The process dictionary, and the settings of the node. */

import type { Pid, Term } from "../../engine/kernel/index.ts";
import {
  deleteStored,
  dictionaryOf,
  NODE_STORE,
  putStored,
  storedAt,
  storedRows,
} from "../runtime/dictionary.ts";
import { context } from "../runtime/errors.ts";
import { MACHINE } from "../runtime/machine.ts";
import { onSharedState } from "../runtime/shared-state.ts";
import { isTuple, type Tuple } from "../terms/kinds.ts";
import { EMPTY, listOf } from "../terms/lists.ts";
import { same } from "../terms/order.ts";
import { listArgument } from "./arguments.ts";
import type { Functions, NativeModule } from "./native-module.ts";

const own = (): string => dictionaryOf(context().self);
const rows = (): Tuple[] => storedRows(context(), own());
const orElse = (value: Term, otherwise: Term): Term => (value === undefined ? otherwise : value);
/** Elixir's functions cannot tell the value `:undefined` from an absent key. */
const defined = (value: Term, otherwise: Term = null): Term =>
  value === undefined || value === "undefined" ? otherwise : value;

const setting = onSharedState((ctx, key, otherwise) => orElse(storedAt(ctx, NODE_STORE, key), otherwise));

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
    blocking: {
      "setting/2": (key, otherwise) => (MACHINE.context === undefined ? otherwise : setting(key, otherwise)),
      /** Changes one entry of a setting that is a list of pairs, in one step. `change` is `{value}`, or `nil` to delete it. */
      "store_setting_entry/3": onSharedState((ctx, setting, key, change) => {
        const others = listArgument(storedAt(ctx, NODE_STORE, setting) ?? EMPTY).filter(
          (pair) => !same((pair as Tuple)[0], key),
        );
        putStored(ctx, NODE_STORE, setting, listOf(isTuple(change) ? [...others, [key, change[0]]] : others));
        return "ok";
      }),
      "put_setting/2": onSharedState((ctx, key, value) => {
        putStored(ctx, NODE_STORE, key, value);
        return "ok";
      }),
    },
  },
];
