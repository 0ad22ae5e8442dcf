/**
 * The code that a node needs for a registry with the default backend. Separate from `index.ts`, because an entry point with code
 * of its own pulls all its exports into the first load.
 */

import type { Module } from "#beam/kernel/index.ts";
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
