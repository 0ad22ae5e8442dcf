/** `:persistent_term`, in the node's settings. */

import type { Term } from "#beam/kernel/index.ts";
import { deleteStored, NODE_STORE, putStored, storedAt, storedRows } from "../../runtime/dictionary.ts";
import { badArgument } from "../../runtime/errors.ts";
import { isTuple, type Tuple } from "../../terms/kinds.ts";
import { listOf } from "../../terms/lists.ts";
import type { Operations } from "./ets-store.ts";

const TAG = "persistent_term";

const orElse = (value: Term, otherwise: () => Term): Term => (value === undefined ? otherwise() : value);
const refuseKey = (): never => badArgument(1, "no persistent term stored with this key");

export const PERSISTENT_TERMS: Operations = {
  "put/2": (ctx, key, value) => {
    putStored(ctx, NODE_STORE, [TAG, key], value);
    return "ok";
  },
  "get/0": (ctx) => {
    const rows = storedRows(ctx, NODE_STORE).filter(([key]) => isTuple(key) && key[0] === TAG);
    return listOf(rows.map(([key, value]) => [(key as Tuple)[1], value]));
  },
  "get/1": (ctx, key) => orElse(storedAt(ctx, NODE_STORE, [TAG, key]), refuseKey),
  "get/2": (ctx, key, otherwise) => orElse(storedAt(ctx, NODE_STORE, [TAG, key]), () => otherwise),
  "erase/1": (ctx, key) => deleteStored(ctx, NODE_STORE, [TAG, key]) !== undefined,
};
