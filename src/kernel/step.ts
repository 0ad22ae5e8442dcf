/**
 * One step of a node: the choice of the next event. Arrivals first, then ready processes while a scheduler is free,
 * then whatever is due next.
 */

import { unreachable } from "../base/index.ts";
import { finishWork, receiveTimeout, runReady } from "./activation.ts";
import { finishSync } from "./barrier.ts";
import { isArrival, type Later } from "./later.ts";
import type { Node } from "./node.ts";
import { type RemoteSignal, SIGNAL } from "./signal.ts";
import { SIGNAL_STRIDE } from "./signal-queue.ts";
import { handleSignal } from "./signals.ts";
import { Pid } from "./term.ts";
import { EVENT_KIND } from "./trace.ts";

/** More processes than a processor's caches hold. */
const CACHED_MAX = 50_000;

/** Handles one event. False when there is none. */
export function stepNode(node: Node): boolean {
  node.ran = undefined;
  if (node.arrivals.length > 0) takeArrival(node);
  else if (node.ready.length > 0 && node.freeSchedulers > 0) takeReady(node);
  else return takeDue(node);
  return true;
}

function takeArrival(node: Node): void {
  if (node.processCount > CACHED_MAX) fetchReceivers(node);
  const { kind, to, from, body, causeSeq } = node.arrivals.shift();
  handleSignal(node, kind, to, from, body, node.index, causeSeq);
}

/**
 * Looks at the receivers of the next signals and at their states, and does nothing with them: so the processor fetches them
 * from memory side by side, instead of one in each event. Answers a count, without which the compiler would leave it out.
 */
function fetchReceivers(node: Node): number {
  const block = node.arrivals.blockAhead();
  if (block === undefined) return 0;
  let tuples = 0;
  for (let at = 1; at < block.length; at += SIGNAL_STRIDE) {
    const to = block[at];
    if (to instanceof Pid && Array.isArray(node.find(to)?.state)) tuples++;
  }
  return tuples;
}

function takeReady(node: Node): void {
  const process = node.find(node.ready.shift());
  if (process !== undefined) runReady(node, process);
}

function takeDue(node: Node): boolean {
  const item = node.later.pop();
  if (item === undefined) return false;
  const timeUs = node.later.poppedTimeUs;
  if (timeUs > node.nowUs) node.nowUs = timeUs;
  if (isArrival(item)) {
    node.delivered++;
    handleSignal(node, item.kind, item.to, item.from, item.body, item.causeNode, item.causeSeq);
  } else handleDue(node, item);
  return true;
}

function handleDue(node: Node, item: Exclude<Later, RemoteSignal>): void {
  switch (item.kind) {
    case "timer": {
      const { timers } = node;
      const handle = node.later.poppedHandle;
      const message = timers.message(handle);
      const causeSeq = timers.causeSeq(handle);
      const seq = node.record(EVENT_KIND.timer_fired, undefined, undefined, node.index, causeSeq, message);
      node.dispatch(SIGNAL.message, timers.to(handle), undefined, message, seq);
      timers.forget(handle);
      return;
    }
    case "receive_timeout":
      receiveTimeout(node, item);
      return;
    case "finish":
      finishWork(node, item.pid, item.busySerial);
      return;
    case "release": {
      const process = node.find(item.pid);
      if (process !== undefined) node.release(process);
      return;
    }
    case "sync":
      finishSync(node);
      return;
    default:
      unreachable(item);
  }
}
