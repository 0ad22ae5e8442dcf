/**
 * Helpers: short-lived processes that do one job for their owner. Each kind has a feature flag, `supervised_KIND`, that
 * decides whether it runs under the node's helper supervisor or is spawned bare.
 *
 * Invariant: a supervised helper that crashes starts again from its first state, so its job must be idempotent.
 */

import type { Blocking, Context, FunctionResult, Module, Pid, Term } from "#beam/kernel/index.ts";
import {
  type ChildSpec,
  defineServer,
  defineSupervisor,
  enterServer,
  namedSupervisor,
  noreply,
  started,
  stop,
} from "#beam/otp/index.ts";
import { isFlagOff, isFlagOn } from "../feature-flags/index.ts";

const HELPER = "helper";
export const HELPER_SUPERVISOR = "helper_supervisor";

/** Seeded bug: the supervisor does not restart a helper that has crashed. */
const NEVER_RESTARTED = "helpers_never_restarted";
/** Seeded bug: a helper is spawned bare, whatever its flag says. */
const SKIPS_SUPERVISOR = "helpers_skip_supervisor";

/** The first message of every helper. */
export const RUN = "run";

/** False in a scenario without the flag of this kind. */
export function isUnsupervised(ctx: Context, kind: string): boolean {
  return isFlagOff(ctx, `supervised_${kind}`);
}

function isSupervised(ctx: Context, kind: string): boolean {
  return isFlagOn(ctx, `supervised_${kind}`);
}

/** The module of a kind of helper. `handle` returns the next state, or undefined when the job is done. */
export function defineHelper<S extends Term>(
  kind: string,
  handle: (ctx: Context, message: Term, state: S) => S | undefined,
): Module {
  return defineServer<S>(kind, {
    init: (_ctx, state: S) => started(state),
    handleInfo(ctx, message, state) {
      const next = handle(ctx, message, state);
      return next === undefined ? stop("normal", state) : noreply(next);
    },
  });
}

/**
 * Starts a helper without waiting. False, and nothing starts, if the scenario has no flag for it or the supervisor is
 * down. A supervisor can also lose the request, so the owner of a supervised helper needs a deadline.
 */
export function startHelper(ctx: Context, kind: string, state: Term, { link = false } = {}): boolean {
  if (isUnsupervised(ctx, kind) || ctx.hasDefect(SKIPS_SUPERVISOR)) {
    spawnBare(ctx, kind, state, link);
    return true;
  }
  const supervisor = isSupervised(ctx, kind) ? ctx.whereis(HELPER_SUPERVISOR) : undefined;
  if (supervisor === undefined) return false;
  ctx.demonitor(ctx.request(supervisor, "$gen_call", ["start_child", [kind, state]]));
  return true;
}

export function spawnBare(ctx: Context, kind: string, state: Term, link = false): Pid {
  return ctx.spawn([HELPER, "enter", [kind, state]], { label: kind, link });
}

export function helperSupervisorChild(): ChildSpec {
  const name = HELPER_SUPERVISOR;
  return namedSupervisor(name);
}

const helperSupervisor = defineSupervisor(HELPER_SUPERVISOR, (ctx) => [
  "ok",
  [
    { strategy: "simple_one_for_one", intensity: 50, period: 1 },
    [
      {
        id: HELPER,
        start: [HELPER, "start_link", []],
        restart: ctx.hasDefect(NEVER_RESTARTED) ? "temporary" : "transient",
        shutdown: "brutal_kill",
      },
    ],
  ],
]);

const helperModule: Module = {
  name: HELPER,
  functions: {
    start_link: (ctx: Context, kind: string, state: Term) => ["ok", spawnBare(ctx, kind, state, true)],
    enter(ctx: Context, kind: string, state: Term): Blocking<FunctionResult> {
      ctx.send(ctx.self, RUN);
      return enterServer(ctx, kind, state);
    },
  },
};

export const HELPER_MODULES: readonly Module[] = [helperSupervisor, helperModule];
