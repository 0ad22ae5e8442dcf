/** Handlers shared by all kinds of supervisor: child exits, restart retries, and stopping all children on termination. */

import { type Blocking, type Context, error, isTagged, type Pid, type Term } from "../../kernel/index.ts";
import { noreply } from "../gen-server/server-results.ts";
import type { Child } from "./child-spec.ts";
import { stopAll } from "./child-stop.ts";
import { childById, childByPid, listed } from "./child-table.ts";
import { findDynamic, stopDynamic } from "./simple-one-for-one.ts";
import { childEnded, restart, resumeRestart } from "./supervisor-restart.ts";
import { keepsByPid, type SupervisorState, type Verdict } from "./supervisor-state.ts";

export function handleCast(ctx: Context, request: Term, state: SupervisorState): Verdict | Blocking<Verdict> {
  // As in OTP, any other cast has no matching clause: it crashes the supervisor, which stops its children in order.
  if (!isTagged(request, "try_again_restart")) return error("function_clause");
  const child = keepsByPid(state) ? findDynamic(state, request[1]) : childById(state.children, request[1]);
  if (child === undefined || !child.restarting) return noreply(state);
  return restart(ctx, state, child);
}

export function handleInfo(ctx: Context, message: Term, state: SupervisorState): Verdict | Blocking<Verdict> {
  if (state.waits !== undefined && isTagged(message, "timeout")) {
    return resumeRestart(ctx, state, message[1]);
  }
  if (!isTagged(message, "EXIT")) return noreply(state);
  const child = childOf(state, message[1] as Pid);
  return child === undefined ? noreply(state) : childEnded(ctx, state, child, message[2]);
}

function childOf(state: SupervisorState, pid: Pid): Child | undefined {
  if (!keepsByPid(state)) return childByPid(state.children, pid);
  const child = findDynamic(state, pid);
  return child?.restarting === true ? undefined : child;
}

export function terminate(ctx: Context, _reason: Term, state: SupervisorState): Blocking<void> {
  if (keepsByPid(state)) {
    // OTP fails to monitor a child that has no pid: the supervisor crashes here, and its children die through their links.
    if (state.remains?.ignored !== undefined) error("function_clause");
    return stopDynamic(ctx, state.dynamic);
  }
  const children = listed(state.children);
  const orphan = ctx.hasDefect("supervisor_orphans_child")
    ? children.find((child) => child.pid !== undefined)
    : undefined;
  if (orphan?.pid !== undefined) ctx.unlink(orphan.pid);
  return stopAll(ctx, orphan === undefined ? children : children.filter((child) => child !== orphan));
}
