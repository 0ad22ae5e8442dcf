/** The behaviours' own modules: what a node's code needs before any process of this floor can run. */

import type { Module } from "../kernel/index.ts";
import { agentModule } from "./agent.ts";
import { applicationModule } from "./application.ts";
import { PLATFORM_MODULES } from "./platform-modules.ts";
import { genStatemModule } from "./statem-client.ts";
import { taskStreamModule } from "./task-stream-watch.ts";

/** To be put into `createCode([...OTP_MODULES, ...yours])`. */
export const OTP_MODULES: readonly Module[] = [
  ...PLATFORM_MODULES,
  genStatemModule,
  taskStreamModule,
  agentModule,
  applicationModule,
];
