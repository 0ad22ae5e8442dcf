/**
 * The processes of `unused-setting`: callers that look up names, and an administrator that is told to switch the backend.
 *
 * Both nodes run the same registry. They differ in one line: whether the administrator applies the new setting or only stores it.
 */

import { type Blocking, type Context, emit, type Module } from "#beam/kernel/index.ts";
import { defineServer, noreply, started, supervisor } from "#beam/otp/index.ts";
import {
  listEntries,
  lookup,
  REGISTRY_SUPERVISOR,
  register,
  registryChild,
} from "#foundation/registry/index.ts";
import { BACKEND_MONITOR, orderMessage } from "#foundation/registry/switching/index.ts";
import { noteLookup, noteSetting, openFigures } from "./lookup-figures.ts";
import { ADMIN } from "./names.ts";

export const MEMBERS = "members";
export const CALLERS = "callers";

/** The two backends: a map in the server's state, and tables that every process reads directly. */
export const BACKENDS = { before: "map", after: "table" } as const;

export type LookupPlan = {
  /** Whether a new setting is acted upon. */
  readonly isHeeded: boolean;
  /** Switches by dual write instead of a restart. Absent otherwise, because the plan is hashed. */
  readonly isLive?: true;
  readonly gapUs: number;
  readonly costUs: number;
  readonly switchAtUs: number;
};

const TEAM = "team";
const NAMES = 20;

const admin = defineServer<LookupPlan>(ADMIN, {
  init(ctx, plan: LookupPlan) {
    openFigures(ctx, BACKENDS.before);
    ctx.sendAfter(Math.max(0, plan.switchAtUs - ctx.now()), ctx.self, "switch");
    return started(plan);
  },
  *handleInfo(ctx, message, plan) {
    if (message !== "switch") return noreply(plan);
    noteSetting(ctx, BACKENDS.after);
    emit(ctx, "load.setting_changed", { setting: BACKENDS.after });
    if (!plan.isHeeded) return noreply(plan);
    const monitor = plan.isLive ? ctx.whereis(BACKEND_MONITOR) : undefined;
    if (monitor !== undefined) ctx.send(monitor, orderMessage(["switch", BACKENDS.after]));
    if (!plan.isLive) yield* move(ctx, plan);
    return noreply(plan);
  },
});

/** Restarts the registry on the other backend and registers its names again. */
function* move(ctx: Context, { costUs }: LookupPlan): Blocking<void> {
  const known = yield* listEntries(ctx, TEAM);
  yield* supervisor.terminateChild(ctx, "root", REGISTRY_SUPERVISOR);
  yield* supervisor.deleteChild(ctx, "root", REGISTRY_SUPERVISOR);
  yield* supervisor.startChild(ctx, "root", registryChild({ backend: BACKENDS.after, costUs }));
  if (!known.ok) return;
  for (const { namespace, key, pid, metadata } of known.value)
    yield* register(ctx, { namespace, key, pid, metadata });
}

/** An idle process that holds all the names. */
const members = defineServer<null>(MEMBERS, {
  init(ctx) {
    ctx.sendAfter(0, ctx.self, "register");
    return started(null);
  },
  *handleInfo(ctx, message) {
    if (message !== "register") return noreply(null);
    for (let i = 0; i < NAMES; i++) yield* register(ctx, { namespace: TEAM, key: `member_${i}` });
    return noreply(null);
  },
});

/** Looks up names at random times, without waiting for the previous lookup. */
const callers = defineServer<LookupPlan>(CALLERS, {
  init(ctx, plan: LookupPlan) {
    ctx.sendAfter(plan.gapUs, ctx.self, "next");
    return started(plan);
  },
  handleInfo(ctx, message, plan) {
    if (message !== "next") return noreply(plan);
    ctx.spawn(["name_caller", "ask", [ctx.drawBetween("name", 0, NAMES - 1)]], { link: true, label: "asks" });
    ctx.sendAfter(ctx.drawBetween("gap", 0, 2 * plan.gapUs), ctx.self, "next");
    return noreply(plan);
  },
});

const caller: Module = {
  name: "name_caller",
  functions: {
    *ask(ctx: Context, number: number) {
      const sinceUs = ctx.now();
      const found = yield* lookup(ctx, TEAM, `member_${number}`);
      noteLookup(ctx, found.ok, ctx.now() - sinceUs);
    },
  } as never,
};

export const LOOKUP_MODULES: readonly Module[] = [admin, members, callers, caller];
