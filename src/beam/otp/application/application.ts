/**
 * Applications: supervision trees started in dependency order and stopped in reverse (application(3)).
 *
 * Each node has one application controller. When a permanent application exits, all others and the controller stop; the same
 * holds for a transient one unless its reason is `normal`, and never for a temporary one. Applications are not restarted:
 * that is the job of the supervisors inside them.
 */

import { err, ok, type Result } from "../../base/index.ts";
import {
  answerTo,
  type Blocking,
  type Context,
  emit,
  error,
  isTagged,
  type Mfa,
  type Module,
  type Receive,
  type Term,
  untilEvent,
} from "../../kernel/index.ts";
import { defineServer } from "../gen-server/gen-server.ts";
import { asPair, call, replyTo } from "../gen-server/server-call.ts";
import type { ServerName } from "../gen-server/server-name.ts";
import {
  type CallResult,
  type From,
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
import type { Child, RestartType } from "../supervisor/child-spec.ts";
import { startChild } from "../supervisor/child-start.ts";
import { stopChild, stopChildren } from "../supervisor/child-stop.ts";
import { findById, findByPid, removeById, running } from "../supervisor/children.ts";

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

// Starting applications (application.erl: start, ensure_all_started).
//
// Invariants
// - Dependencies start before the application, depth first and in the order listed.
// - If one fails to start, those started by the same request are stopped in reverse order.

export type Application = {
  readonly name: string;
  /** Starts and links the application's top supervisor. */
  readonly start: Mfa;
  /** Applications that have to run before it. */
  readonly applications?: readonly string[];
  /** Decides whether its exit stops the other applications. Default: temporary, as in OTP. */
  readonly type?: RestartType;
};

/** The state of an application controller. `started` is in start order. */
export type Applications = { readonly loaded: readonly Application[]; readonly started: readonly Child[] };

type Failure = readonly [name: Term, reason: Term];

/** Starts one application whose dependencies are already running. */
function* startOne(ctx: Context, apps: Applications, name: Term): Blocking<Result<Child, Term>> {
  const app = findLoaded(apps, name);
  if (app === undefined) return err(["not_loaded", name]);
  if (isStarted(apps, name)) return err(["already_started", name]);
  const lacking = app.applications?.find((need) => !isStarted(apps, need));
  if (lacking !== undefined) return err(["not_started", lacking]);
  const child = asChild(app);
  const outcome = yield* startChild(ctx, child);
  if (outcome[0] === "error") return err([outcome[1], app.start]);
  if (outcome[1] === undefined) return err(["bad_return", [app.start, "ignore"]]);
  return ok(running(child, outcome[1]));
}

/** Starts these applications and their dependencies, skipping those that run. All or nothing; returns the new ones in order. */
function* startAll(
  ctx: Context,
  apps: Applications,
  names: readonly Term[],
): Blocking<Result<readonly Child[], Failure>> {
  let fresh: readonly Child[] = [];
  for (const name of startOrder(apps, names)) {
    const one = yield* startOne(ctx, withStarted(apps, fresh), name);
    if (!one.ok) {
      yield* stopChildren(ctx, fresh);
      return err([name, one.error]);
    }
    fresh = [...fresh, one.value];
  }
  return ok(fresh);
}

function withStarted(apps: Applications, fresh: readonly Child[]): Applications {
  return { ...apps, started: [...apps.started, ...fresh] };
}

/** In a dependency cycle, one application precedes its dependency and fails with `not_started`. */
function startOrder(apps: Applications, names: readonly Term[], seen = new Set<Term>()): readonly Term[] {
  return names.flatMap((name) => {
    if (seen.has(name) || isStarted(apps, name)) return [];
    seen.add(name);
    return [...startOrder(apps, findLoaded(apps, name)?.applications ?? [], seen), name];
  });
}

function findLoaded({ loaded }: Applications, name: Term): Application | undefined {
  return loaded.find((app) => app.name === name);
}

function isStarted({ started }: Applications, name: Term): boolean {
  return findById(started, name) !== undefined;
}

function asChild({ name, start, type = "temporary" }: Application): Child {
  return {
    id: name,
    start,
    restart: type,
    shutdown: "infinity",
    type: "supervisor",
    significant: false,
    modules: [start[0]],
    pid: undefined,
    restarting: false,
    restarts: 0,
    lastExit: undefined,
  };
}

// Lets a server answer calls while one of its handlers waits, as OTP's application controller does during a start.

function accepts({ ref, tag, match }: Receive, message: Term): boolean {
  if (ref !== undefined) return answerTo(ref)(message);
  return tag === undefined ? (match?.(message) ?? true) : isTagged(message, tag);
}

/** Runs `job`. While it waits without a timeout, each call that `isServed` goes to `serve`; the others stay in the mailbox. */
function* serving<T>(
  job: Blocking<T>,
  isServed: (request: Term) => boolean,
  serve: (request: Term, from: From) => Blocking<void>,
): Blocking<T> {
  const isCall = (message: Term): boolean => isTagged(message, "$gen_call") && isServed(message[2]);
  let step = job.next();
  while (step.done !== true) {
    const wait = step.value as Receive;
    if (wait.us !== undefined || Number.isFinite(wait.timeoutUs)) {
      step = job.next(yield wait);
      continue;
    }
    const either = untilEvent((message) => accepts(wait, message) || isCall(message), undefined);
    const message = (yield { ...either, isFresh: false }) as readonly Term[];
    if (accepts(wait, message)) step = job.next(message);
    else yield* serve(message[2], message[1] as From);
  }
  return step.value;
}
