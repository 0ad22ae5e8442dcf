/**
 * The behaviours that almost every scenario uses. Kept separate so that a page that needs only these does not bundle the
 * rest.
 */

import type { Module } from "../kernel/index.ts";
import { initServer } from "./gen-server/server-init.ts";
import { start, startLink } from "./gen-server/server-start.ts";
import { GEN_SERVER } from "./gen-server/server-state.ts";
import { supervisorModule } from "./supervisor/supervisor.ts";
import { taskModule } from "./task/task-process.ts";

const genServerModule: Module = {
  name: GEN_SERVER,
  functions: { start: start as never, start_link: startLink as never, init_it: initServer as never },
};

/** gen_server, supervisor and task: enough for `createCode([...CORE_MODULES, ...yours])` when nothing else is started. */
export const CORE_MODULES: readonly Module[] = [genServerModule, supervisorModule, taskModule];
