/**
 * One step of a node: picks the next event. Arrivals come first, then ready processes while a scheduler is free, then the
 * next due entry.
 */

import { unreachable } from "../base/index.ts";
import {
  deliverMessage,
  finishWork,
  handleReceiveTimeout,
  handleStart,
  receiveTimeout,
  runReady,
  wants,
} from "./activation.ts";
import { finishSync } from "./barrier.ts";
import { noteTurn } from "./console-effects.ts";
import { traceEvent, traceTurn } from "./effect-trace.ts";
import { type Later, TIMER } from "./later.ts";
import { release } from "./lifecycle.ts";
import type { Node } from "./node.ts";
import { announcePeer } from "./node-control.ts";
import { STATUS } from "./process.ts";
import { CAST_TAG, SIGNAL, type SignalKind } from "./signal.ts";
import { SIGNAL_STRIDE } from "./signal-queue.ts";
import { actOn, answerForNobody, receiveDown, resolve, watchRequested } from "./signals.ts";
import { type Address, Pid, type Term } from "./term.ts";
import { EVENT_KIND } from "./trace.ts";
import { advance, closeTurn, fail, openTurn, runHandler } from "./turn.ts";

/** Number of due timers to prefetch. It is also used as a mask, so it is one less than a power of two. */
const TIMERS_AHEAD = 31;

/**
 * Handles one event, or returns false if there is none. The whole message path is written out here, because V8's inlining
 * budget is limited and each remaining call costs 5%.
 */
export function stepNode(node: Node): boolean {
  const { arrivals } = node;
  node.ran = undefined;
  let kind: SignalKind;
  let to: Address;
  let from: Pid | undefined;
  let body: Term;
  let causeSeq: number;
  let causeNode = node.index;
  if (arrivals.length > 0) {
    const at = arrivals.shift();
    if (at < 0) ({ kind, to, from, body, causeSeq } = arrivals.front);
    else {
      const { head } = arrivals;
      if (at === 0 && node.isCrowded) fetchReceivers(node, head);
      kind = ((head[at] as number) | 0) as SignalKind;
      to = head[at + 1] as Address;
      from = head[at + 2] as Pid | undefined;
      body = head[at + 3] as Term;
      causeSeq = head[at + 4] as number;
    }
  } else if (node.ready.length > 0 && node.freeSchedulers > 0) {
    runReady(node);
    return true;
  } else {
    const { inbound, later } = node;
    if (inbound.size === 0 || (later.size > 0 && later.peekTime() < inbound.nextUs)) return doNextDue(node);
    if (inbound.nextUs > node.nowUs) node.nowUs = inbound.nextUs;
    node.delivered++;
    ({ kind, to, from, body, causeNode, causeSeq } = inbound.take());
    node.signalObserver?.arrived({ kind, to, from, body, causeNode, causeSeq });
  }
  const process = to instanceof Pid ? node.find(to) : resolve(node, kind, to);
  if (process === undefined) answerForNobody(node, { kind, to, from, body, causeNode, causeSeq });
  else if (kind === SIGNAL.message || kind === SIGNAL.cast || kind === SIGNAL.request) {
    if (kind === SIGNAL.cast) body = [CAST_TAG, body];
    else if (kind === SIGNAL.request) watchRequested(node, process, to, body);
    const { frame } = process;
    const isFree = (process.status & ~STATUS.trapping) === 0 && node.freeSchedulers > 0;
    if (isFree && (frame === undefined || wants(node, process, frame, body))) {
      // An inlined copy of `turn` for a message.
      let peerNode = node.index;
      let peer = 0;
      if (from !== undefined) ({ node: peerNode, serial: peer } = from);
      const { serial } = process.pid;
      const seq = node.trace.record(EVENT_KIND.message, serial, peerNode, peer, causeNode, causeSeq, body);
      if (node.hasConsole === true) noteTurn(node, process, from, body);
      if (node.effectTraces !== undefined) {
        traceEvent(node, process, causeNode, causeSeq);
        traceTurn(node, process, seq);
      }
      openTurn(node, process, seq);
      try {
        if (frame === undefined) runHandler(node, process, body);
        else advance(node, process, frame, body);
      } catch (raised) {
        fail(node, process, raised);
      }
      closeTurn(node, process);
    } else deliverMessage(node, process, from, body, causeNode, causeSeq);
  } else if (kind === SIGNAL.start) handleStart(node, process, causeSeq);
  else if (kind === SIGNAL.down) receiveDown(node, process, body, causeNode, causeSeq);
  else if (kind === SIGNAL.receive_timeout) handleReceiveTimeout(node, process, body as number);
  else actOn(node, process, kind, to, from, body, causeNode, causeSeq);
  return true;
}

/**
 * Prefetches the receivers of the next signals and their states, so that the cache misses overlap instead of costing one per
 * event. It returns a count only so that the compiler does not remove the reads.
 */
function fetchReceivers(node: Node, block: readonly unknown[]): number {
  let tuples = 0;
  for (let at = 1; at < block.length; at += SIGNAL_STRIDE) {
    const to = block[at];
    if (to instanceof Pid && Array.isArray(node.find(to)?.state)) tuples++;
  }
  return tuples;
}

/** Prefetches the next due timers, like `fetchReceivers`. */
function fetchTimers({ later, timers }: Node): number {
  let count = 0;
  for (let i = 0; i < TIMERS_AHEAD; i++) {
    const row = later.due.ahead(i);
    if (later.itemAt(row) === TIMER && timers.fetch(row)) count++;
  }
  return count;
}

/** Handles the next entry of the timed queue. Returns false if the queue is empty. */
function doNextDue(node: Node): boolean {
  const item = node.later.pop();
  if (item === undefined) return false;
  node.idleUntil(node.later.poppedTimeUs);
  handleDue(node, item);
  return true;
}

function handleDue(node: Node, item: Later): void {
  switch (item.kind) {
    case "timer": {
      const { timers } = node;
      const handle = node.later.poppedHandle;
      if ((node.later.due.length & TIMERS_AHEAD) === TIMERS_AHEAD) fetchTimers(node);
      const message = timers.message(handle);
      const causeSeq = timers.causeSeq(handle);
      const seq = node.record(EVENT_KIND.timer_fired, undefined, undefined, node.index, causeSeq, message);
      node.signalObserver?.timerFired(timers.to(handle), message);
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
      if (process !== undefined) release(node, process);
      return;
    }
    case "notice": {
      const { kind, to, from, body, causeSeq } = item.notice;
      node.dispatch(kind, to, from, body, causeSeq);
      return;
    }
    case "peer":
      announcePeer(node, item);
      return;
    case "sync":
      finishSync(node);
      return;
    default:
      unreachable(item);
  }
}
