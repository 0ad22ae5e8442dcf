/**
 * The decisions of a node's receivers on their way into the audit log, one batch at a time. They have a Raft session of their
 * own, so that no user's request that waits holds them up, and a repeated batch is recorded once.
 */

import { type Context, isTagged, type Term } from "../../../engine/kernel/index.ts";
import { CONSENSUS, type SubmitResult, submitAsync } from "../../../platform/foundation/consensus/index.ts";
import type { Decided } from "./access.ts";
import { RECORD, SECURITY } from "./names.ts";

/**
 * Bounds the memory of a node that is cut off from the quorum. Decisions that still wait are lost if the console or its node
 * dies.
 */
const WAITING_MAX = 1_000;

export type Outbox = {
  readonly sequence: number;
  readonly sent: readonly Decided[];
  readonly waiting: readonly Decided[];
};

export const EMPTY_OUTBOX: Outbox = { sequence: 0, sent: [], waiting: [] };

/** Submits the batch that has no answer yet, or else the next one. */
export function tickOutbox(ctx: Context, before: Outbox, timeoutUs: number): Outbox {
  const isNext = before.sent.length === 0 && before.waiting.length > 0;
  const outbox = isNext ? { sequence: before.sequence + 1, sent: before.waiting, waiting: [] } : before;
  const { sequence, sent: records } = outbox;
  if (records.length === 0) return outbox;
  const command = [SECURITY, { verb: RECORD, records }];
  submitAsync(ctx, {
    session: `audit${ctx.self.toString()}`,
    sequence,
    command,
    tag: [RECORD, sequence],
    timeoutUs,
  });
  return outbox;
}

/** Undefined for a message that is not for the outbox. */
export function handleOutboxMessage(outbox: Outbox, message: Term): Outbox | undefined {
  if (isTagged(message, RECORD)) {
    const isFull = outbox.waiting.length >= WAITING_MAX;
    return isFull ? outbox : { ...outbox, waiting: [...outbox.waiting, message[1] as Decided] };
  }
  if (!isTagged(message, CONSENSUS) || message[1] !== "answer" || !isTagged(message[2], RECORD))
    return undefined;
  const [status] = message[3] as SubmitResult;
  return status === "ok" && message[2][1] === outbox.sequence ? { ...outbox, sent: [] } : outbox;
}
