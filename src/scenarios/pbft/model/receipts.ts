/**
 * What a process records about the messages that it receives, for the sequence chart.
 *
 * A large group has too many to draw. The first replicas get a lane each, and the rest share one: their messages of a
 * kind are merged into one receipt, and only the last replica records for them.
 */

export const OWN_LANES = 7;
export const CLIENT_LANE = -1;
const RECEIPTS_KEPT = 500;
/** A receipt that can be merged is among the newest. */
const MERGE_DEPTH = 40;

export type Receipt = {
  readonly lane: number;
  readonly kind: string;
  readonly view: number;
  readonly sequence: number;
  readonly subject: string;
  readonly isRejected: boolean;
  readonly sentUs: number;
  readonly receivedUs: number;
  readonly count: number;
  /** The matching votes of this kind that the receiver held afterwards. */
  readonly votes: number;
};

export function laneOf(replica: number): number {
  return Math.min(replica, OWN_LANES);
}

export function recordsReceipts(replica: number, replicas: number): boolean {
  return replica < OWN_LANES || replica === replicas - 1;
}

export function withReceipt(receipts: readonly Receipt[], receipt: Receipt): readonly Receipt[] {
  const { lane, kind, view, sequence, receivedUs, votes } = receipt;
  const recent = lane === OWN_LANES ? receipts.slice(-MERGE_DEPTH) : [];
  const same = recent.findLast(
    (one) => one.lane === lane && one.kind === kind && one.view === view && one.sequence === sequence,
  );
  if (same === undefined) return [...receipts.slice(1 - RECEIPTS_KEPT), receipt];
  const merged = { ...same, receivedUs, count: same.count + 1, votes: Math.max(votes, same.votes) };
  return receipts.with(receipts.lastIndexOf(same), merged);
}
