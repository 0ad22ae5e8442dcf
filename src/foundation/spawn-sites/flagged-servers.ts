/**
 * Long-running servers that are supervised only while a feature flag is on.
 *
 * With its flag off, a server's start function spawns it without a link and answers `ignore`. It so keeps its place in the
 * start order, and terminating and restarting that child moves it into or out of the tree.
 */

import {
  type Blocking,
  type Context,
  isTagged,
  type Module,
  receive,
  type Term,
} from "#beam/kernel/index.ts";
import {
  type ChildSpec,
  cast,
  defineServer,
  namedServer,
  noreply,
  type StartOptions,
  type StartResult,
  start,
  started,
  startLink,
  supervisor,
} from "#beam/otp/index.ts";
import { changedFlags, subscribeToFlags } from "../feature-flags/index.ts";
import { defineHelper, isUnsupervised, RUN, startHelper } from "./short-lived.ts";

/** Name of the module, of the process that follows the flags, and of a table. */
const FLAGGED = "flagged_servers";

/** Unsupervised, this helper starts the deferred servers after boot. Otherwise they start with the tree. */
const STARTER = "monitor_starter";
const STARTER_DELAY_US = 200_000;
const RELEASED = "released";

/** Seeded bug: a server is started without a link, whatever its flag says. */
const STARTS_UNLINKED = "monitors_start_unlinked";

export type FlaggedServer = {
  /** Child id and registered name. */
  readonly name: string;
  /** Its flag is `supervised_KIND`. */
  readonly kind: string;
  readonly isDeferred: boolean;
};

type Plan = { readonly parent: string; readonly servers: readonly FlaggedServer[] };
type GenServerArgs = readonly [module: string, args: Term, options: StartOptions];

/** The children of a supervisor, with those gen_servers that are listed made to follow their flags. */
export function withFlags(children: readonly ChildSpec[], servers: readonly FlaggedServer[]): ChildSpec[] {
  return children.map((child) => {
    const server = servers.find(({ name }) => name === child.id);
    return server === undefined
      ? child
      : { ...child, start: [FLAGGED, "start_link", [server, child.start[2]]] };
  });
}

/** Moves the servers when their flags change. It must start after their supervisor, `parent`, and not under it. */
export function flaggedServersChild(plan: Plan): ChildSpec {
  return namedServer(FLAGGED, plan);
}

function* startServer(ctx: Context, server: FlaggedServer, args: GenServerArgs): Blocking<StartResult> {
  if (server.isDeferred && !isReleased(ctx)) return "ignore";
  const stray = ctx.whereis(server.name);
  if (isUnsupervised(ctx, server.kind) || ctx.hasDefect(STARTS_UNLINKED)) {
    if (stray === undefined) yield* start(ctx, ...args);
    return "ignore";
  }
  if (stray !== undefined) {
    const ref = ctx.monitor(stray);
    ctx.exit(stray, "kill");
    yield* receive((message) => isTagged(message, "DOWN") && message[1] === ref);
  }
  return yield* startLink(ctx, ...args);
}

/** Runs in the supervisor, whose first call decides who starts the deferred servers. */
function isReleased(ctx: Context): boolean {
  if (ctx.tableNew(FLAGGED, { access: "public" })) {
    if (isUnsupervised(ctx, STARTER)) startHelper(ctx, STARTER, null);
    else ctx.tablePut(FLAGGED, RELEASED, true);
  }
  return ctx.tableHas(FLAGGED, RELEASED);
}

const starter = defineHelper<null>(STARTER, (ctx, message) => {
  if (message === RUN) ctx.sendAfter(STARTER_DELAY_US, ctx.self, RELEASED);
  if (message !== RELEASED) return null;
  cast(ctx, FLAGGED, RELEASED);
  return undefined;
});

function* reconcile(ctx: Context, plan: Plan, mayRelease: boolean) {
  const { parent, servers } = plan;
  const isReleasing = mayRelease && ctx.tableExists(FLAGGED) && ctx.tablePutNew(FLAGGED, RELEASED, true);
  const children = yield* supervisor.whichChildren(ctx, parent);
  for (const { name, kind, isDeferred } of servers) {
    const isInTree = children.some(([id, pid]) => id === name && pid !== undefined);
    if (isInTree !== isUnsupervised(ctx, kind) && !(isReleasing && isDeferred)) continue;
    yield* supervisor.terminateChild(ctx, parent, name);
    yield* supervisor.restartChild(ctx, parent, name);
  }
  return noreply(plan);
}

const follower = defineServer<Plan>(FLAGGED, {
  init(ctx, plan: Plan) {
    subscribeToFlags(ctx);
    // A flag may have changed while this process was down.
    ctx.send(ctx.self, RUN);
    return started(plan);
  },
  handleCast: (ctx, request: Term, plan) =>
    request === RELEASED ? reconcile(ctx, plan, true) : noreply(plan),
  handleInfo(ctx, message, plan) {
    if (message !== RUN && changedFlags(message) === undefined) return noreply(plan);
    return reconcile(ctx, plan, !isUnsupervised(ctx, STARTER));
  },
});

export const FLAGGED_SERVER_MODULES: readonly Module[] = [
  { ...follower, functions: { ...follower.functions, start_link: startServer as never } },
  starter,
];
