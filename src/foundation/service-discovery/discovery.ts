/** The client side of service discovery. Neither function waits, so a suspended registry blocks nobody. */

import { err, ok, type Result } from "#beam/base/index.ts";
import type { Context, Pid } from "#beam/kernel/index.ts";
import { cast } from "#beam/otp/index.ts";
import { type PlatformError, platformError } from "../errors/index.ts";
import { lookupNow } from "../registry/index.ts";
import { isUnresponsive, SERVICE_REGISTRY } from "../service/index.ts";

/** Namespace of the services in the process registry. */
export const SERVICE_NAMES = "services";

/** The service's process on this node, if it is registered and answers its health checks. */
export function lookupService(ctx: Context, name: string): Result<Pid, PlatformError> {
  const pid = lookupNow(ctx, SERVICE_NAMES, name)?.pid;
  if (pid === undefined)
    return err(platformError("service_not_found", `${name} is not registered on ${ctx.nodeName}`));
  if (isUnresponsive(ctx, name, pid))
    return err(platformError("service_unresponsive", `${name} on ${ctx.nodeName} does not answer`));
  return ok(pid);
}

/**
 * Asks for one `["service_up", name]` message as soon as the service is available. A restart of the registry forgets it. A
 * waiter therefore also needs a retry timer.
 */
export function awaitService(ctx: Context, name: string): void {
  cast(ctx, SERVICE_REGISTRY, ["await", name, ctx.self]);
}
