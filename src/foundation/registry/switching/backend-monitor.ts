/**
 * The gen_server "backend_monitor": schedules the health checks and the steps of a migration, and takes operators' orders.
 *
 * It only casts, and what it learns is in the route, so it never waits for the registry and loses nothing when it restarts.
 */

import { type Context, isTagged, type Module, type Term } from "#beam/kernel/index.ts";
import { cast, defineServer, noreply, started } from "#beam/otp/index.ts";
import { changedFlags, subscribeToFlags } from "../../feature-flags/index.ts";
import { PROCESS_REGISTRY } from "../index.ts";
import type { Order } from "./commands.ts";
import { getRoute, type Route } from "./route.ts";

/** Module and registered name. */
export const BACKEND_MONITOR = "backend_monitor";

const CHECK_EVERY_US = 1_000_000;
const STEP_EVERY_US = 200_000;

type State = { readonly isStepping: boolean };

/** The message that gives an order to the monitor. */
export function orderMessage(order: Order): Term {
  return ["order", order];
}

/** A step is also the heartbeat of the replicated backend. */
function needsSteps(route: Route | undefined): boolean {
  return route !== undefined && (route.migration !== null || route.active === "replicated");
}

function stepSoon(ctx: Context, state: State): State {
  if (!state.isStepping) ctx.sendAfter(STEP_EVERY_US, ctx.self, "step");
  return { isStepping: true };
}

function handle(ctx: Context, message: Term, state: State): State {
  if (message === "check") {
    ctx.sendAfter(CHECK_EVERY_US, ctx.self, "check");
    cast(ctx, PROCESS_REGISTRY, ["check"]);
    const route = getRoute(ctx);
    // After a failed check, this one may start a failover.
    return needsSteps(route) || route?.health.failures ? stepSoon(ctx, state) : state;
  }
  if (message === "step") {
    if (!needsSteps(getRoute(ctx))) return { isStepping: false };
    cast(ctx, PROCESS_REGISTRY, ["step"]);
    return stepSoon(ctx, { isStepping: false });
  }
  const isOrder = isTagged(message, "order");
  if (!isOrder && changedFlags(message) === undefined) return state;
  cast(ctx, PROCESS_REGISTRY, isOrder ? message[1] : ["configure"]);
  return stepSoon(ctx, state);
}

export const backendMonitorModule: Module = defineServer<State>(BACKEND_MONITOR, {
  init(ctx) {
    subscribeToFlags(ctx);
    ctx.sendAfter(CHECK_EVERY_US, ctx.self, "check");
    return started({ isStepping: false });
  },
  handleInfo: (ctx, message, state) => noreply(handle(ctx, message, state)),
});
