/** The hook by which a node's code moves its timers and the signals of exiting processes. Without it both are exact. */

import { leadUs } from "./computing.ts";
import type { Node } from "./node.ts";
import type { Process } from "./process.ts";
import type { SignalKind } from "./signal.ts";
import type { Pid, Term } from "./term.ts";
import { TIMED_CLASS } from "./timed-queue.ts";

/** It is called outside replays, and may keep state only in the node's tables. */
export interface Timing {
  /** How long a timer or a receive timeout of `us`, which is more than 0, lasts for the running process. */
  timerUs(node: Node, process: Process, us: number): number;
  /**
   * How long an EXIT or DOWN about a dead process takes to a local one; undefined for no time at all. `from` is undefined in the
   * answer to a link or monitor that came too late. An exit's EXITs are asked for before its DOWNs. The hook must keep
   * the order of each pair of processes.
   */
  noticeUs?(node: Node, to: Process, from: Pid | undefined, kind: SignalKind): number | undefined;
}

export interface Notice {
  readonly kind: SignalKind;
  readonly to: Pid;
  readonly from: Pid | undefined;
  readonly body: Term;
  readonly causeSeq: number;
}

/** The lead of the node's clock in whole µs. A hook rounds timers up, and without one the lead itself is rounded up. */
export function timerLeadUs(node: Node): number {
  if (node.computedUntilUs <= node.nowUs) return 0;
  return node.timing === undefined ? Math.ceil(leadUs(node)) : Math.floor(leadUs(node));
}

export function timedUs(node: Node, process: Process, us: number): number {
  if (us === 0) return 0;
  const fromNowUs = us + timerLeadUs(node);
  return node.timing === undefined ? fromNowUs : node.timing.timerUs(node, process, fromNowUs);
}

/** Sends an EXIT or DOWN of a process that is exiting in the current event. */
// biome-ignore lint/complexity/useMaxParams: the hot path allocates no signal object
export function sendNotice(node: Node, kind: SignalKind, to: Pid, from: Pid, body: Term): void {
  const causeSeq = node.currentSeq;
  if (node.timing === undefined) node.dispatch(kind, to, from, body, causeSeq);
  else sendTimed(node, { kind, to, from, body, causeSeq }, from);
}

export function sendTimed(node: Node, notice: Notice, exiting?: Pid): void {
  const { kind, to, from, body, causeSeq } = notice;
  const receiver = to.node === node.index ? node.find(to) : undefined;
  const delayUs = receiver && node.timing?.noticeUs?.(node, receiver, exiting, kind);
  if (delayUs === undefined) node.dispatch(kind, to, from, body, causeSeq);
  else node.at(delayUs, TIMED_CLASS.timer, { kind: "notice", notice });
}
