/**
 * The output barrier: signals sent to other nodes after a disk write are held until that write is durable, so no peer sees a
 * vote, reply or log entry that a crash could undo.
 *
 * Invariants
 * - Outgoing signals keep their order.
 * - Local signals are not held, because a crash kills their receivers too.
 */

import type { Node } from "./node.ts";
import type { SignalKind } from "./signal.ts";
import type { Pid, Ref, RemoteName, Term } from "./term.ts";
import { TIMED_CLASS } from "./timed-queue.ts";

/** A signal that waits until `after` delayed writes of its node are durable. */
export interface HeldSignal {
  readonly after: number;
  readonly kind: SignalKind;
  readonly to: Pid | Ref | RemoteName;
  readonly from: Pid | undefined;
  readonly body: Term;
  readonly causeSeq: number;
}

/** Performs a write for the running process, and schedules its sync. */
export function writeToDisk(node: Node, key: string, value: Term, isDelete: boolean): void {
  const { disk } = node;
  if (disk.isDelayed) {
    disk.expect(key, node.nowUs + node.spentUs);
    if (isDelete) disk.delete(key);
    else disk.put(key, value);
    armSync(node);
  } else if (isDelete) disk.delete(key);
  else disk.put(key, value);
}

/** Schedules a sync event for when the oldest pending write is due. */
export function armSync(node: Node): void {
  const { disk } = node;
  const dueUs = disk.pending[0]?.dueUs ?? Number.POSITIVE_INFINITY;
  if (dueUs >= disk.armedUs) return;
  disk.armedUs = dueUs;
  node.at(Math.max(0, dueUs - node.nowUs), TIMED_CLASS.finish, { kind: "sync" });
}

/** Handles a sync event: makes the due writes durable and releases the signals that waited for them. */
export function finishSync(node: Node): void {
  const { disk } = node;
  if (disk.armedUs <= node.nowUs) disk.armedUs = Number.POSITIVE_INFINITY;
  disk.settle(node.nowUs);
  let count = 0;
  while ((node.held[count]?.after ?? Number.POSITIVE_INFINITY) <= disk.durable) count++;
  if (count > 0) {
    const leaving = node.held.slice(0, count);
    node.held = node.held.slice(count);
    for (const { kind, to, from, body, causeSeq } of leaving) node.sendAway(kind, to, from, body, causeSeq);
  }
  armSync(node);
}
