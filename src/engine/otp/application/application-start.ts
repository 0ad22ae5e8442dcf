/**
 * Starting applications (application.erl: start, ensure_all_started).
 *
 * Invariants
 * - Dependencies start before the application, depth first and in the order listed.
 * - If one fails to start, those started by the same request are stopped in reverse order.
 */

import { err, ok, type Result } from "../../base/index.ts";
import type { Blocking, Context, Mfa, Term } from "../../kernel/index.ts";
import type { Child, RestartType } from "../supervisor/child-spec.ts";
import { startChild } from "../supervisor/child-start.ts";
import { stopChildren } from "../supervisor/child-stop.ts";
import { findById, running } from "../supervisor/children.ts";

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
export function* startOne(ctx: Context, apps: Applications, name: Term): Blocking<Result<Child, Term>> {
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
export function* startAll(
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

export function withStarted(apps: Applications, fresh: readonly Child[]): Applications {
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
