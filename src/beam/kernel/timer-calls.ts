/**
 * Timer system calls (erlang:send_after, start_timer, cancel_timer, read_timer). A timer to a pid is cancelled when that
 * process exits; a timer to a name resolves the name when it fires; timers outlive the process that set them.
 *
 * A timer's reference holds its handle in the timed queue, so no lookup table is needed.
 */

import { assert } from "../base/index.ts";
import { localDelayUs, trueDelayUs } from "./clock.ts";
import { noteChangeOf } from "./console-effects.ts";
import { TIMER } from "./later.ts";
import type { Node } from "./node.ts";
import { refuse } from "./syscall-results.ts";
import { type Pid, Ref, type Term } from "./term.ts";
import { TIMED_CLASS } from "./timed-queue.ts";
import { timedUs, timerLeadUs } from "./timing.ts";

export function sendAfter(node: Node, us: number, to: Pid | string, message: Term): Ref {
  const ref = newTimer(node, us, to);
  node.timers.put(ref.slot, ref.serial, to, message, node.currentSeq);
  return ref;
}

/** As `sendAfter`, but what arrives is `["timeout", ref, message]`. */
export function startTimer(node: Node, us: number, to: Pid | string, message: Term): Ref {
  const ref = newTimer(node, us, to);
  node.timers.put(ref.slot, ref.serial, to, ["timeout", ref, message], node.currentSeq);
  return ref;
}

function newTimer(node: Node, us: number, to: Pid | string): Ref {
  if (!(us >= 0) || (typeof to !== "string" && to.node !== node.index)) refuse(node, "badarg");
  assert(Number.isSafeInteger(us), "a timer takes a whole number of µs");
  if (node.consoleActor !== undefined) noteChangeOf(node, to);
  const localUs = timedUs(node, node.running, us);
  const delayUs = node.clock === undefined ? localUs : trueDelayUs(node.clock, localUs);
  const handle = node.at(delayUs + node.spentUs, TIMED_CLASS.timer, TIMER);
  return new Ref(node.index, ++node.refSerial, handle);
}

export function cancelTimer(node: Node, ref: Ref): number | false {
  const to = receiverOf(node, ref);
  if (to === undefined) return false;
  const leftUs = timeLeftUs(node, ref, to);
  node.later.cancel(ref.slot);
  node.timers.forget(ref.slot);
  return leftUs;
}

export function readTimer(node: Node, ref: Ref): number | false {
  const to = receiverOf(node, ref);
  return to !== undefined && timeLeftUs(node, ref, to);
}

/** The time left on a pending timer, from the caller's current time; false if its destination process has exited. */
function timeLeftUs(node: Node, ref: Ref, to: Pid | string): number | false {
  if (typeof to !== "string" && node.find(to) === undefined) return false;
  const leftUs = Math.max(0, node.later.timeAt(ref.slot) - node.nowUs - node.spentUs - timerLeadUs(node));
  return node.clock === undefined ? leftUs : localDelayUs(node.clock, leftUs);
}

/** Undefined unless it names a timer of this node that is pending. */
function receiverOf(node: Node, ref: Ref): Pid | string | undefined {
  return ref.node === node.index ? node.timers.receiver(ref.slot, ref.serial) : undefined;
}
