/** The code of the platform's registry: which backend the flags ask for, and the test bench. */

import type { Module } from "#beam/kernel/index.ts";
import { isFlagOff, isFlagOn } from "#foundation/feature-flags/index.ts";
import { managedRegistryModules, namespaceCleanupModule } from "#foundation/registry/switching/index.ts";
import { AGENT_NAMES } from "../../agents/core/index.ts";
import { benchModule } from "./bench.ts";
import { drillModule } from "./drills.ts";
import { SWITCHABLE_BACKENDS } from "./faults.ts";
import { fixtureModule } from "./fixture.ts";
import { lookupStormModule } from "./lookup-storm.ts";

export const MANAGED_REGISTRY_MODULES: readonly Module[] = managedRegistryModules({
  backends: [...SWITCHABLE_BACKENDS, "legacy"],
  clusterWide: [AGENT_NAMES],
  backend(ctx) {
    if (isFlagOff(ctx, "registry_delegation")) return "legacy";
    return isFlagOff(ctx, "registry_cache") ? "table" : "optimised";
  },
  registersInCaller: (ctx) => isFlagOn(ctx, "registry_direct_writes"),
});

export const BENCH_MODULES: readonly Module[] = [
  benchModule,
  drillModule,
  fixtureModule,
  lookupStormModule,
  namespaceCleanupModule,
];
