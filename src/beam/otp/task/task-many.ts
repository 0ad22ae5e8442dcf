/** Waiting for several tasks at once: Task.await_many and Task.yield_many. One deadline is shared by all. */

import {
  type Blocking,
  type Context,
  exit,
  type Ref,
  receiveWithin,
  type Term,
  TIMEOUT,
} from "../../kernel/index.ts";
import { CALL_TIMEOUT_US, checkTimeout, downReason } from "../gen-server/server-call.ts";
import { checkOwner, outcomeWithin, TASK, type Task, type TaskOutcome } from "./task.ts";

/** Task.await_many: the values in task order. Exits if a task fails or the timeout expires. */
export function* taskAwaitMany(
  ctx: Context,
  tasks: readonly Task[],
  timeoutUs: number = CALL_TIMEOUT_US,
): Blocking<readonly Term[]> {
  checkTimeout(timeoutUs);
  for (const task of tasks) checkOwner(ctx, task);
  const endUs = ctx.now() + timeoutUs;
  const values = new Map<Ref, Term>();
  const pending = new Set(tasks.map((task) => task.ref));
  const giveUp = (reason: Term): never => {
    for (const ref of pending) ctx.demonitor(ref, { flush: true });
    return exit([reason, [TASK, "await_many", [tasks, timeoutUs]]]);
  };
  while (pending.size > 0) {
    const news = yield* receiveWithin(Math.max(0, endUs - ctx.now()), (message) =>
      concerns(message, pending),
    );
    if (news === TIMEOUT) return giveUp("timeout");
    const [first, second] = news as readonly Term[];
    if (first === "DOWN") return giveUp(downReason(news));
    ctx.demonitor(first as Ref, { flush: true });
    pending.delete(first as Ref);
    values.set(first as Ref, second);
  }
  return tasks.map((task) => values.get(task.ref));
}

/** Task.yield_many: each task's outcome as of the deadline. */
export function* taskYieldMany(
  ctx: Context,
  tasks: readonly Task[],
  timeoutUs: number = CALL_TIMEOUT_US,
): Blocking<readonly TaskOutcome[]> {
  checkTimeout(timeoutUs);
  const endUs = ctx.now() + timeoutUs;
  const asked = [TASK, "yield_many", [tasks, timeoutUs]] as const;
  const outcomes: TaskOutcome[] = [];
  for (const task of tasks)
    outcomes.push(yield* outcomeWithin(ctx, task, Math.max(0, endUs - ctx.now()), asked));
  return outcomes;
}

function concerns(message: Term, pending: ReadonlySet<Ref>): boolean {
  if (!Array.isArray(message)) return false;
  return pending.has(message[0]) || (message[0] === "DOWN" && pending.has(message[1]));
}
