/** The supervisor of auctions and calculations. They are not restarted: a lost round is held again, and a caller times out. */

import type { Context, Module, Term } from "#beam/kernel/index.ts";
import { defineSupervisor } from "#beam/otp/index.ts";
import { ECONOMY_TASKS } from "../names.ts";

export const taskSupervisorModule: Module = defineSupervisor(ECONOMY_TASKS, () => [
  "ok",
  [
    { strategy: "simple_one_for_one" },
    [{ id: "task", start: ["gen_server", "start_link", []], restart: "temporary", shutdown: "brutal_kill" }],
  ],
]);

/** Starts a gen_server of this module without waiting for the supervisor. */
export function startTask(ctx: Context, module: string, argument: Term): void {
  const supervisor = ctx.whereis(ECONOMY_TASKS);
  if (supervisor !== undefined)
    ctx.demonitor(ctx.request(supervisor, "$gen_call", ["start_child", [module, argument, {}]]));
}
