/** The helper of an asynchronous request: does the waiting for the hub, one piece of work at a time. */

import { err } from "#beam/base/index.ts";
import {
  type Blocking,
  type Context,
  error,
  findFunction,
  isBlocking,
  isTagged,
  type Mfa,
  type Module,
  type Pid,
  type Term,
} from "#beam/kernel/index.ts";
import {
  defineServer,
  dynamicSupervisor,
  type NoreplyResult,
  noreply,
  start,
  started,
  stop,
} from "#beam/otp/index.ts";
import { request } from "./messaging.ts";
import { COMMS_HELPER, COMMS_HELPERS } from "./protocol.ts";

/** Seeded bug: a helper answers a request to a server with an error, and never sends it. */
const LOSES_REQUESTS = "comms_requests_not_sent";

export function* startHelper(ctx: Context, isSupervised: boolean): Blocking<Pid | undefined> {
  const result = isSupervised
    ? yield* dynamicSupervisor.startChild(ctx, COMMS_HELPERS, {
        id: COMMS_HELPER,
        start: ["gen_server", "start_link", [COMMS_HELPER, null, {}]],
        restart: "temporary",
        shutdown: "brutal_kill",
      })
    : yield* start(ctx, COMMS_HELPER, null);
  return result[0] === "ok" ? (result[1] as Pid) : undefined;
}

/** `["work", hub, mfa, isKept]` is answered with `["done", helper, outcome]`. */
function* handleCast(ctx: Context, message: Term): Blocking<NoreplyResult<null>> {
  if (!isTagged(message, "work")) return message === "stop" ? stop("normal", null) : noreply(null);
  const [module, name, args] = message[2] as Mfa;
  const work = findFunction(ctx.code, module, name) ?? error(["undef", module, name]);
  const result =
    module === COMMS_HELPER && ctx.hasDefect(LOSES_REQUESTS)
      ? err("not_found")
      : work(ctx, ...(args as never[]));
  ctx.send(message[1] as Pid, ["done", ctx.self, (isBlocking(result) ? yield* result : result) as Term]);
  return message[3] === true ? noreply(null) : stop("normal", null);
}

export const helperModule: Module = {
  ...defineServer<null>(COMMS_HELPER, { init: () => started(null), handleCast }),
  functions: { request: request as never },
};
