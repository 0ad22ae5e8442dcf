/**
 * Stopping children (supervisor.erl: shutdown/1, terminate_children/2).
 *
 * A child is sent `shutdown`, then `kill` if it exceeds its shutdown timeout. The supervisor monitors it, because the child
 * may have unlinked itself, and flushes the link's EXIT message from its own mailbox.
 */

import {
  andThen,
  type Blocking,
  type Context,
  emit,
  isTagged,
  type Pid,
  receive,
  receiveWithin,
  type Term,
  TIMEOUT,
  untilEvent,
} from "../../kernel/index.ts";
import type { Child } from "./child-spec.ts";
import { isRunning, stopped } from "./children.ts";

const MS_US = 1000;

/** Stops the child if it is running. Returns its record without a pid and with its exit reason. */
export function* stopChild(ctx: Context, child: Child): Blocking<Child> {
  const children = [child];
  yield* stopAll(ctx, children, children);
  return children[0] as Child;
}

/** Stops children in reverse order. Temporary ones are dropped, the others stay as specifications. */
export function stopChildren(ctx: Context, children: readonly Child[]): Blocking<readonly Child[]> {
  const left = children.slice();
  return andThen(
    () => stopAll(ctx, children, left),
    () => left.filter(({ restart }) => restart !== "temporary"),
  );
}

/**
 * Stops the children in reverse order, each according to its shutdown value. If `left` is given, each stopped child's record
 * is written to it at the same index. One generator handles all children, because there may be a hundred thousand.
 */
export function* stopAll(ctx: Context, children: readonly Child[], left?: Child[]): Blocking<void> {
  for (let i = children.length - 1; i >= 0; i--) {
    const child = children[i] as Child;
    if (!isRunning(child)) {
      if (left !== undefined) left[i] = stopped(child);
      continue;
    }
    const { id, pid, shutdown } = child;
    const isDown = about("DOWN", ctx.monitor(pid));
    ctx.exit(pid, shutdown === "brutal_kill" ? "kill" : "shutdown");
    let down = yield untilEvent(isDown, typeof shutdown === "number" ? shutdown * MS_US : undefined, pid);
    if (down === TIMEOUT) {
      ctx.exit(pid, "kill");
      down = yield* receive(isDown);
    }
    const reason = reasonOf(yield* takeExit(ctx, pid), down as readonly Term[]);
    emit(ctx, "otp.child_terminated", { supervisor: ctx.self, id, pid, reason });
    if (left !== undefined) left[i] = stopped(child, { reason, atUs: ctx.now() });
  }
}

/** Unlinks and takes the exit message that may already be there. */
export function takeExit(ctx: Context, pid: Pid): Blocking<Term | typeof TIMEOUT> {
  ctx.unlink(pid);
  return receiveWithin(0, about("EXIT", pid));
}

/** Prefers the EXIT message, which has the real reason even if the process exited before it was monitored. */
export function reasonOf(exit: Term | typeof TIMEOUT, down: readonly Term[]): Term {
  return exit === TIMEOUT ? down[4] : (exit as readonly Term[])[2];
}

function about(tag: "DOWN" | "EXIT", subject: Term): (message: Term) => boolean {
  return (message) => isTagged(message, tag) && message[1] === subject;
}
