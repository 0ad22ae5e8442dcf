/**
 * Applications: supervision trees started in dependency order and stopped in reverse (application(3)).
 *
 * Each node has one application controller. When a permanent application exits, all others and the controller stop; the same
 * holds for a transient one unless its reason is `normal`, and never for a temporary one. Applications are not restarted:
 * that is the job of the supervisors inside them.
 */

import {
  type Blocking,
  type Context,
  emit,
  error,
  isTagged,
  type Module,
  type Term,
} from "../../kernel/index.ts";
import { defineServer } from "../gen-server/gen-server.ts";
import { asPair, call, replyTo } from "../gen-server/server-call.ts";
import type { ServerName } from "../gen-server/server-name.ts";
import {
  type CallResult,
  type InitResult,
  type NoreplyResult,
  noreply,
  reply,
  type StartResult,
  started,
  stop,
  stopInit,
} from "../gen-server/server-results.ts";
import { type StartOptions, startLink } from "../gen-server/server-start.ts";
import type { Child } from "../supervisor/child-spec.ts";
import { stopChild, stopChildren } from "../supervisor/child-stop.ts";
import { findById, findByPid, removeById } from "../supervisor/children.ts";
import { type Application, type Applications, startAll, startOne, withStarted } from "./application-start.ts";
import { serving } from "./serving.ts";

const CONTROLLER = "application_controller";

type Answer = Blocking<CallResult<Applications>>;
type Reply = readonly ["reply", Term, Applications];

function* init(ctx: Context, loaded: readonly Application[]): Blocking<InitResult<Applications>> {
  ctx.trapExit(true);
  const apps = { loaded, started: [] };
  const names = loaded.map(({ name }) => name);
  const all = yield* startAll(ctx, apps, names);
  return all.ok ? started(withStarted(apps, all.value)) : stopInit(all.error);
}

/** `starting` has the applications whose start is waiting for this call to be answered. */
function* answer(ctx: Context, request: Term, apps: Applications, starting: readonly Term[]): Answer {
  if (request === "which_applications")
    return reply(apps.started.map((app) => [app.id, app.pid]).reverse(), apps);
  const [verb, name] = asPair(request);
  if (verb === "load") return reply("ok", { ...apps, loaded: [name as Application, ...apps.loaded] });
  if (verb === "start") return yield* handleStart(ctx, apps, name, [...starting, name]);
  if (verb === "ensure_all_started") return yield* handleEnsure(ctx, apps, name);
  return verb === "stop" ? yield* handleStop(ctx, apps, name) : error("function_clause");
}

/** A start function may start, stop and list other applications. A second start of its own application waits for it. */
function* handleStart(ctx: Context, before: Applications, name: Term, starting: readonly Term[]): Answer {
  let apps = before;
  const one = yield* serving(
    startOne(ctx, before, name),
    (request) => !(isTagged(request, "start") && starting.includes(request[1])),
    function* (request, from) {
      const [, value, after] = (yield* answer(ctx, request, apps, starting)) as Reply;
      apps = after;
      replyTo(ctx, from, value);
    },
  );
  return one.ok ? reply("ok", withStarted(apps, [one.value])) : reply(["error", one.error], apps);
}

function* handleEnsure(ctx: Context, apps: Applications, name: Term): Answer {
  const all = yield* startAll(ctx, apps, [name]);
  if (!all.ok) return reply(["error", all.error], apps);
  return reply(["ok", all.value.map(({ id }) => id)], withStarted(apps, all.value));
}

function* handleStop(ctx: Context, apps: Applications, name: Term): Answer {
  const app = findById(apps.started, name);
  if (app === undefined) return reply(["error", ["not_started", name]], apps);
  yield* stopChild(ctx, app);
  return reply("ok", without(apps, app));
}

function without(apps: Applications, { id }: Child): Applications {
  return { ...apps, started: removeById(apps.started, id) };
}

function handleInfo(ctx: Context, message: Term, apps: Applications): NoreplyResult<Applications> {
  const app = isTagged(message, "EXIT") ? findByPid(apps.started, message[1]) : undefined;
  if (app === undefined) return noreply(apps);
  const reason = (message as readonly Term[])[2];
  emit(ctx, "otp.application_stopped", { name: app.id, pid: app.pid, reason });
  const left = without(apps, app);
  const isFatal = app.restart === "permanent" || (app.restart === "transient" && reason !== "normal");
  return isFatal ? stop(["application_terminated", app.id, reason], left) : noreply(left);
}

export const applicationModule: Module = {
  ...defineServer<Applications>(CONTROLLER, {
    init,
    handleCall: (ctx, request, _from, apps) => answer(ctx, request, apps, []),
    handleInfo,
    *terminate(ctx, _reason, apps) {
      yield* stopChildren(ctx, apps.started);
    },
  }),
  functions: {
    start_link: ((ctx: Context, apps: readonly Application[], options?: StartOptions) =>
      startLink(ctx, CONTROLLER, apps as Term, options)) as never,
  },
};

export const application = {
  /** Starts a controller and all applications. If one fails, none is left running and the reason is `[name, reason]`. */
  startLink: (ctx: Context, apps: readonly Application[], options?: StartOptions): Blocking<StartResult> =>
    startLink(ctx, CONTROLLER, apps as Term, options),
  /** `"ok"` or `["error", reason]`: `already_started`, `not_started` (a dependency), `not_loaded`, or the start's own error. */
  start: (ctx: Context, controller: ServerName, name: string) =>
    call(ctx, controller, ["start", name], Number.POSITIVE_INFINITY),
  /** Also starts dependencies. Returns `["ok", names]` of those started, or rolls back and returns `["error", [name, reason]]`. */
  ensureAllStarted: (ctx: Context, controller: ServerName, name: string) =>
    call(ctx, controller, ["ensure_all_started", name], Number.POSITIVE_INFINITY),
  /** Stops one application; those that depend on it keep running. */
  stop: (ctx: Context, controller: ServerName, name: string) =>
    call(ctx, controller, ["stop", name], Number.POSITIVE_INFINITY),
  /** Running applications as `[name, pid]`, newest first. */
  which: (ctx: Context, controller: ServerName) => call(ctx, controller, "which_applications"),
} as const;
