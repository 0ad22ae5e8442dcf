/**
 * Receive timeouts (`receive ... after`). Every call sets one and almost none fires, so they are cancelled lazily: a process
 * has at most one entry in the timed queue, which stays when the wait ends and is rescheduled if it finds a later deadline.
 *
 * Invariant: a timeout fires at the position in the node's event order that it was given when the wait began.
 */

import { assert } from "../base/index.ts";
import { trueDelayUs } from "./clock.ts";
import type { Frame } from "./frame.ts";
import type { Later } from "./later.ts";
import type { Node } from "./node.ts";
import type { Process, ProcessParts } from "./process.ts";
import { SIGNAL } from "./signal.ts";
import { TIMED_CLASS, timedOrder } from "./timed-queue.ts";
import { timedUs } from "./timing.ts";

const NEVER = Number.POSITIVE_INFINITY;

/** Starts a receive timeout of `timeoutUs`, counted from the end of the time that the process has spent. */
export function startDeadline(node: Node, process: Process, frame: Frame, timeoutUs: number): void {
  assert(timeoutUs >= 0, "a receive timeout is a time in µs, 0 or more");
  const { clock } = node;
  const localUs = timedUs(node, process, timeoutUs);
  const delayUs = (clock === undefined ? localUs : trueDelayUs(clock, localUs)) + node.spentUs;
  if (delayUs === 0) {
    node.arrivals.push(SIGNAL.receive_timeout, process.pid, undefined, frame.waitSerial, node.currentSeq);
    return;
  }
  const parts = process.parts();
  parts.deadlineUs = node.nowUs + delayUs;
  parts.deadlineSeq = ++node.laterSeq;
  if (parts.armedUs > parts.deadlineUs) arm(node, process, parts);
}

/** Cancels the timeout when the wait ends. */
export function endDeadline(process: Process): void {
  if (process.rare !== undefined) process.rare.deadlineUs = NEVER;
}

/** Called when the process's timed-queue entry is due. Returns true if its deadline has been reached. */
export function isDeadlineReached(node: Node, process: Process): boolean {
  const { rare } = process;
  const { poppedTimeUs, poppedSeq } = node.later;
  if (rare === undefined || rare.armedUs === NEVER || rare.armedSeq !== poppedSeq) return false;
  rare.armedUs = NEVER;
  if (rare.deadlineUs === NEVER) return false;
  if (rare.deadlineUs === poppedTimeUs && rare.deadlineSeq === poppedSeq) {
    rare.deadlineUs = NEVER;
    return true;
  }
  arm(node, process, rare);
  return false;
}

function arm(node: Node, process: Process, parts: ProcessParts): void {
  const item: Later = { kind: "receive_timeout", pid: process.pid };
  parts.armedUs = parts.deadlineUs;
  parts.armedSeq = parts.deadlineSeq;
  node.later.insert(parts.deadlineUs, timedOrder(TIMED_CLASS.timer, node.index), parts.deadlineSeq, item);
}
