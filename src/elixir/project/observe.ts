/** Runs Elixir code beside a run, for invariants and for printing. It has no process, so it cannot change the run. */

import type { Term } from "../../engine/kernel/index.ts";
import type { NativeModule } from "../natives/native-module.ts";
import { raiseMessage } from "../runtime/errors.ts";

/** Answers `MABEAM.Simulation.states/1` and its like. */
export type Reader = (kind: string, key: Term) => Term;

let reader: Reader | undefined;

export const OBSERVER_MODULE: NativeModule = {
  name: "elixir_application",
  functions: {
    "read/2": (kind, key) =>
      reader === undefined
        ? raiseMessage("RuntimeError", "only an invariant can read the whole cluster")
        : reader(kind as string, key),
  },
};
