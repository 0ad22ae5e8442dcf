/** All behaviour modules. A node's code must include those that its processes use. */

import type { Module } from "../kernel/index.ts";
import { applicationModule } from "./application/application.ts";
import { agentModule } from "./gen-server/agent.ts";
import { genStatemModule } from "./gen-statem/statem-client.ts";
import { PLATFORM_MODULES } from "./platform-modules.ts";
import { taskStreamModule } from "./task/task-stream-watch.ts";

/** To be put into `createCode([...OTP_MODULES, ...yours])`. */
export const OTP_MODULES: readonly Module[] = [
  ...PLATFORM_MODULES,
  genStatemModule,
  taskStreamModule,
  agentModule,
  applicationModule,
];
