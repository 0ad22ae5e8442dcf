/** When a client goes round a server that hangs. */

import type { Context } from "#beam/kernel/index.ts";
import { isUnresponsive } from "./service-table.ts";

/** Whether a client should use its fallback at once, because the server is failing its health checks. */
export function shouldBypass(ctx: Context, server: string): boolean {
  const pid = ctx.whereis(server);
  return pid !== undefined && isUnresponsive(ctx, server, pid);
}
