/** Running a child's start function inside its supervisor (supervisor.erl: do_start_child, `catch apply`). */

import {
  andThen,
  apply,
  type Blocking,
  type Context,
  emit,
  error,
  exitReasonOf,
  findFunction,
  isTagged,
  type Mfa,
  Pid,
  type Raise,
  type Term,
} from "../../kernel/index.ts";
import type { Child } from "./child-spec.ts";
import { noteStopped } from "./manual-changes.ts";

/** `["ok", undefined]` is a child that returned `ignore`. */
export type Started = readonly ["ok", Pid | undefined, Term?] | readonly ["error", Term];

/**
 * How a crash in a start function is reported. OTP wraps it as `catch` does (a thrown term is the value); Elixir's
 * supervisors return the exit reason.
 */
export type CrashStyle = "otp" | "elixir";

/** Starts the child. Any failure of its start function is returned as an error value. */
export function startChild(ctx: Context, child: Child, style: CrashStyle = "otp"): Blocking<Started> {
  return startChildAnd(ctx, child, style, asItIs);
}

const asItIs = (outcome: Started): Started => outcome;

/** Like `startChild`, but returns `follow(outcome)`. */
export function startChildAnd<T>(
  ctx: Context,
  child: Child,
  style: CrashStyle,
  follow: (outcome: Started) => T,
): Blocking<T> {
  return andThen<unknown, T>(
    () => runStart(ctx, child.start),
    (result) => follow(announced(ctx, child, readStart(result as Term))),
    (raised) => follow(announced(ctx, child, readStart(crashOf(raised, style)))),
  );
}

function runStart(ctx: Context, mfa: Mfa): unknown {
  return apply(findFunction(ctx.code, mfa[0], mfa[1]) ?? error("undef"), ctx, mfa[2]);
}

function announced(ctx: Context, child: Child, outcome: Started): Started {
  if (outcome[0] === "ok" && outcome[1] !== undefined) {
    emit(ctx, "otp.child_started", { supervisor: ctx.self, id: child.id, pid: outcome[1] });
  } else if (outcome[0] === "error") {
    emit(ctx, "otp.child_start_failed", { supervisor: ctx.self, id: child.id, reason: outcome[1] });
  } else if (child.restart === "permanent") noteStopped(ctx, child.id);
  return outcome;
}

function crashOf(raised: Raise, style: CrashStyle): Term {
  if (style === "elixir") return ["error", exitReasonOf(raised)];
  return raised.class === "throw" ? raised.reason : ["EXIT", exitReasonOf(raised)];
}

function readStart(result: Term): Started {
  if (result === "ignore") return ["ok", undefined];
  if (isTagged(result, "ok") && result[1] instanceof Pid && result.length <= 3) return result as Started;
  if (isTagged(result, "error") && result.length === 2) return ["error", result[1]];
  return ["error", result];
}
