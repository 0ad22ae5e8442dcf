/** Tables, and the other terms that the processes of a node share. */

import { onSharedState } from "../../runtime/shared-state.ts";
import type { NativeModule } from "../native-module.ts";
import { ATOMICS } from "./atomics.ts";
import { ETS_COUNTERS } from "./ets-counters.ts";
import { ETS_OBJECTS } from "./ets-objects.ts";
import { ETS_SELECTION } from "./ets-selection.ts";
import type { Operations } from "./ets-store.ts";
import { ETS_TABLES } from "./ets-tables.ts";
import { PERSISTENT_TERMS } from "./persistent-terms.ts";

function sharedModule(name: string, operations: Operations): NativeModule {
  const functions = Object.entries(operations).map(([key, operation]) => [key, onSharedState(operation)]);
  return { name, blocking: Object.fromEntries(functions) };
}

export const TABLE_MODULES: readonly NativeModule[] = [
  sharedModule("ets", { ...ETS_TABLES, ...ETS_OBJECTS, ...ETS_COUNTERS, ...ETS_SELECTION }),
  sharedModule("atomics", ATOMICS),
  sharedModule("persistent_term", PERSISTENT_TERMS),
];
