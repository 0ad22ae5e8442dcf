/** What the jobs of the registry's test bench share: a process to register, and the way to report. */

import type { Context, Module } from "#beam/kernel/index.ts";
import { cast, defineServer, noreply, started } from "#beam/otp/index.ts";

/** Module and registered name of the server that runs the jobs. */
export const REGISTRY_BENCH = "registry_bench";
export const FIXTURE = "registry_fixture";

/** Ignores a request to shut down, as a process with work to finish does. It ends with its parent. */
export const fixtureModule: Module = defineServer<null>(FIXTURE, {
  init(ctx) {
    ctx.trapExit(true);
    return started(null);
  },
  handleInfo: (_ctx, _message, state) => noreply(state),
});

export function report(ctx: Context, summary: string): void {
  cast(ctx, REGISTRY_BENCH, ["report", summary]);
}
