/**
 * Elixir's Task: a process that computes one value for its owner to await.
 *
 * The work is given as module, function and arguments, so that the process is plain data. A task's reference is both the
 * owner's monitor and the reply alias, so the late result of an abandoned task is dropped.
 */

import {
  answerTo,
  type Blocking,
  type Context,
  error,
  exit,
  isTagged,
  type Mfa,
  type Pid,
  type Ref,
  receive,
  receiveWithin,
  type Term,
  TIMEOUT,
} from "../../kernel/index.ts";
import { CALL_TIMEOUT_US, checkTimeout, downReason } from "../gen-server/server-call.ts";
import { isMfa } from "../supervisor/child-check.ts";

export const TASK = "task";

export type Task = { readonly pid: Pid; readonly ref: Ref; readonly owner: Pid };
/** `["ok", value]`, `["exit", reason]`, or `null` if the task has not finished. */
export type TaskOutcome = readonly ["ok", Term] | readonly ["exit", Term] | null;

/** Task.async: the task is linked to the caller and sends it the result. */
export function taskAsync(ctx: Context, work: Mfa, label = TASK): Task {
  checkWork(work);
  const pid = ctx.spawn([TASK, "reply", [ctx.self, false]], { link: true, label });
  return handWork(ctx, pid, work);
}

/** Monitors a new task process and sends it its work. */
export function handWork(ctx: Context, pid: Pid, work: Mfa): Task {
  const ref = ctx.monitor(pid, { alias: "demonitor" });
  ctx.send(pid, ["$task", ctx.self, ref, work]);
  return { pid, ref, owner: ctx.self };
}

/** Task.start and Task.start_link: nobody waits for the value. */
export function taskStart(
  ctx: Context,
  work: Mfa,
  options: { readonly link?: boolean; readonly label?: string } = {},
) {
  checkWork(work);
  return ctx.spawn([TASK, "run", [work]], { link: options.link === true, label: options.label ?? TASK });
}

/** Task.await: returns the value. Exits if the task fails or times out. */
export function* taskAwait(ctx: Context, task: Task, timeoutUs: number = CALL_TIMEOUT_US): Blocking<Term> {
  checkTimeout(timeoutUs);
  checkOwner(ctx, task);
  const news = yield* receiveWithin(timeoutUs, answerTo(task.ref));
  if (news === TIMEOUT) {
    ctx.demonitor(task.ref, { flush: true });
    exit(["timeout", [TASK, "await", [task, timeoutUs]]]);
  }
  const [first, value] = news as readonly Term[];
  if (first === "DOWN") exit([downReason(news), [TASK, "await", [task, timeoutUs]]]);
  ctx.demonitor(task.ref, { flush: true });
  return value;
}

/** Task.yield: waits at most `timeoutUs` for the outcome. After a timeout the task keeps running. */
export function taskYield(
  ctx: Context,
  task: Task,
  timeoutUs: number = CALL_TIMEOUT_US,
): Blocking<TaskOutcome> {
  return outcomeWithin(ctx, task, timeoutUs, [TASK, "yield", [task, timeoutUs]]);
}

/** `asked` is the call to name in an exit reason. */
export function* outcomeWithin(
  ctx: Context,
  task: Task,
  timeoutUs: number,
  asked: Mfa,
): Blocking<TaskOutcome> {
  checkTimeout(timeoutUs);
  checkOwner(ctx, task);
  const news = yield* receiveWithin(timeoutUs, answerTo(task.ref));
  if (news === TIMEOUT) return null;
  const [first, value] = news as readonly Term[];
  if (first === "DOWN") return ["exit", endReason(news, asked)];
  ctx.demonitor(task.ref, { flush: true });
  return ["ok", value];
}

/** Task.ignore: returns the outcome if there is one; otherwise leaves the task running, detached from the caller. */
export function* taskIgnore(ctx: Context, task: Task): Blocking<TaskOutcome> {
  const outcome = yield* outcomeWithin(ctx, task, 0, [TASK, "ignore", [task]]);
  if (outcome !== null) return outcome;
  ctx.unlink(task.pid);
  ctx.demonitor(task.ref, { flush: true });
  return null;
}

/** Task.shutdown: stops the task, and kills it after `how` µs. Returns its result if it finished first. */
export function* taskShutdown(
  ctx: Context,
  task: Task,
  how: number | "brutal_kill" = CALL_TIMEOUT_US,
): Blocking<TaskOutcome> {
  checkOwner(ctx, task);
  if (how !== "brutal_kill") checkTimeout(how);
  const watch = ctx.monitor(task.pid);
  const isDown = (message: Term) => isTagged(message, "DOWN") && message[1] === watch;
  ctx.unlink(task.pid);
  ctx.exit(task.pid, how === "brutal_kill" ? "kill" : "shutdown");
  const expected = how === "brutal_kill" ? "killed" : "shutdown";
  let down = how === "brutal_kill" ? yield* receive(isDown) : yield* receiveWithin(how, isDown);
  if (down === TIMEOUT) {
    ctx.exit(task.pid, "kill");
    down = yield* receive(isDown);
  }
  if ((down as readonly Term[])[4] === "noproc") {
    const earlier = yield* receiveWithin(
      0,
      (message) => isTagged(message, "DOWN") && message[1] === task.ref,
    );
    if (earlier !== TIMEOUT) down = earlier;
  }
  ctx.demonitor(task.ref, { flush: true });
  const result = yield* receiveWithin(0, (message) => Array.isArray(message) && message[0] === task.ref);
  if (result !== TIMEOUT) return ["ok", (result as readonly Term[])[1]];
  const reason = endReason(down, [TASK, "shutdown", [task, how]]);
  return reason === expected ? null : ["exit", reason];
}

/** The reason in a DOWN message. After a lost connection the task may still be running, so the caller exits with `nodedown`. */
function endReason(down: Term, asked: Mfa): Term {
  const reason = (down as readonly Term[])[4];
  return reason === "noconnection" ? exit([downReason(down), asked]) : reason;
}

export function checkWork(work: Mfa): void {
  if (!isMfa(work)) error("function_clause");
}

export function checkOwner(ctx: Context, task: Task): void {
  if (task.owner !== ctx.self) error(["argument_error", "a task may only be asked by its owner"]);
}
