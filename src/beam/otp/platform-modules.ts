/** The behaviours that the platform uses. Kept separate so that the page does not bundle the unused ones. */

import type { Module } from "../kernel/index.ts";
import { CORE_MODULES } from "./core-modules.ts";
import { registryModule, registryPartitionModule } from "./registry/registry-server.ts";
import { dynamicSupervisorModule } from "./supervisor/dynamic-supervisor.ts";
import { taskSupervisorModule } from "./task/task-supervisor.ts";

/** The core, DynamicSupervisor, Task.Supervisor and Registry. For gen_statem, Agent, applications or task streams take `OTP_MODULES`. */
export const PLATFORM_MODULES: readonly Module[] = [
  ...CORE_MODULES,
  dynamicSupervisorModule,
  taskSupervisorModule,
  registryModule,
  registryPartitionModule,
];
