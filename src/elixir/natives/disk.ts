/** The node's disk, for `MABEAM.Disk`. A value is stored in a tuple, to tell `nil` from a missing or damaged record. */

import { onSharedState } from "../runtime/shared-state.ts";
import { textOf } from "../terms/binaries.ts";
import { type Binary, isTuple } from "../terms/kinds.ts";
import type { NativeModule } from "./native-module.ts";

export const DISK_MODULE: NativeModule = {
  name: "elixir_lab",
  blocking: {
    "read/1": onSharedState((ctx, key) => {
      const stored = ctx.diskGet(textOf(key as Binary));
      return isTuple(stored) && stored.length === 1 ? stored : null;
    }),
    "write/2": onSharedState((ctx, key, value) => {
      ctx.diskPut(textOf(key as Binary), value);
      return "ok";
    }),
    "remove/1": onSharedState((ctx, key) => {
      ctx.diskDelete(textOf(key as Binary));
      return "ok";
    }),
  },
};
