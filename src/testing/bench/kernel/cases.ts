/** All benchmark cases, in the order in which they are measured. */

import { ringMillion, slices } from "./big-ring-cases.ts";
import type { BenchCase } from "./case.ts";
import { idleGenerators, idleHandlers, idleServers } from "./idle-cases.ts";
import { pingPong, pingPongPayload, ring, ringUntraced } from "./message-cases.ts";
import { network } from "./network-case.ts";
import { spawnExit, spawnMonitorDown, spawnMonitorDownUntraced } from "./process-cases.ts";
import { processRegistryLookup, processRegistryRegister } from "./process-registry-cases.ts";
import { fanIn, selectiveReceive } from "./queue-cases.ts";
import {
  registryCleanUp,
  registryLookup,
  registryOwners,
  registryRegister,
  registrySubscribe,
  registryWhereis,
} from "./registry-cases.ts";
import { call1, call100, callThrough, castBurst, castYielding } from "./server-cases.ts";
import {
  restarts,
  restartsAll,
  restartsMany,
  supervisedById,
  supervisedStart,
  supervisedStop,
} from "./supervisor-cases.ts";
import {
  tableInsert,
  tableInsertTuple,
  tableLookup,
  tableLookupString,
  tableLookupTuple,
  tableOverwrite,
} from "./table-cases.ts";
import { linkDeaths, linkSetUp } from "./tie-cases.ts";
import { timersCancelled, timersMillion } from "./timer-cases.ts";
import { traceRecord } from "./trace-case.ts";

export const BENCH_CASES: readonly BenchCase[] = [
  pingPong,
  pingPongPayload,
  ring,
  ringUntraced,
  ringMillion,
  fanIn,
  selectiveReceive,
  spawnExit,
  spawnMonitorDown,
  spawnMonitorDownUntraced,
  linkSetUp,
  linkDeaths,
  call1,
  call100,
  callThrough,
  castBurst,
  castYielding,
  restarts,
  restartsMany,
  restartsAll,
  supervisedStart,
  supervisedStop,
  supervisedById,
  timersMillion,
  timersCancelled,
  tableLookup,
  tableLookupString,
  tableLookupTuple,
  tableInsert,
  tableInsertTuple,
  tableOverwrite,
  registryRegister,
  registryLookup,
  registryWhereis,
  registryOwners,
  registryCleanUp,
  registrySubscribe,
  processRegistryRegister,
  processRegistryLookup,
  network,
  traceRecord,
  slices,
  idleHandlers,
  idleServers,
  idleGenerators,
];
