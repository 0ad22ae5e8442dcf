/**
 * Code a node needs to run a registry with its usual backend. Apart from the door: a door with code of its own brings everything it
 * names into the first load.
 */

import type { Module } from "../../../engine/kernel/index.ts";
import { registryTablesModule } from "./backends/registry-tables.ts";
import { TABLE_BACKEND } from "./backends/table-backend.ts";
import { processRegistryModule } from "./registry-server.ts";
import { registrySupervisorModule } from "./registry-supervisor.ts";

export const REGISTRY_MODULES: readonly Module[] = [
  registryTablesModule,
  TABLE_BACKEND,
  processRegistryModule,
  registrySupervisorModule,
];
