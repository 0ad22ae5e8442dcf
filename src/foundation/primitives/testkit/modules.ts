/** The code of a test cluster with locks and barriers. */

import type { Module } from "#beam/kernel/index.ts";
import { BARRIER_MACHINE } from "../barrier-machine.ts";
import { composeMachines } from "../composite.ts";
import { LOCK_MACHINE } from "../lock-machine.ts";
import { primitivesModule } from "../primitives-server.ts";

/** Locks and barriers on one log: `machine: "primitives_machine"`. */
const MACHINE = composeMachines("primitives_machine", [LOCK_MACHINE as never, BARRIER_MACHINE as never]);

/** Code a node needs beside the behaviours and the consensus server. */
export const PRIMITIVE_MODULES: readonly Module[] = [
  primitivesModule,
  { name: MACHINE.name, callbacks: MACHINE },
];
