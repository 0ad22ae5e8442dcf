/**
 * Where a server keeps what must survive a crash: one record per entry, so that an append writes what is new and no more.
 *
 * | record | holds |
 * |---|---|
 * | `raft/meta`, `raft/meta/copy` | { term, votedFor } |
 * | `raft/log/<index>` | the entry |
 * | `raft/snapshot/0`, `/1` | the newest snapshot and the one before |
 * | `raft/end` | index up to which the log has been durable: what is missing below it was lost |
 * | `raft/commit` | index known to be committed: a hint, so that a restarted server has its state back at once |
 *
 * Records become durable in the order in which they are written, and a crash may damage the last one. So the order here
 * is such that every prefix of it, with its last record damaged, leaves a state the server may go on from (`recovery.ts`).
 */

import { type Context, exit, isDamaged, type Term } from "#beam/kernel/index.ts";
import { reportError } from "../errors/index.ts";
import { mayWrite, writeUnlessRefused } from "../service/index.ts";
import { COMMIT_KEY, END_KEY, entryKey, META_COPY_KEY, META_KEY } from "./disk-keys.ts";
import type { Snapshot } from "./entry.ts";
import { lastIndexOf } from "./log.ts";
import type { RaftState } from "./raft-state.ts";
import type { Moment, Writes } from "./turn.ts";

const SNAPSHOT_KEYS = ["raft/snapshot/0", "raft/snapshot/1"] as const;

/** What a record holds; undefined when it is not there or damaged. */
export function intact<T extends Term>(ctx: Context, key: string): T | undefined {
  const record = ctx.diskGet(key);
  if (isDamaged(record) && ctx.hasDefect("raft_crashes_on_damaged_record")) exit(["damaged_record", key]);
  if (isDamaged(record))
    reportError(ctx, "data_corruption", "A Raft record on disk is damaged", { record: key });
  return isDamaged(record) ? undefined : (record as T | undefined);
}

/** The newest snapshot that can be read, and its key. */
export function newestSnapshot(
  ctx: Context,
): { readonly key: string; readonly snapshot: Snapshot } | undefined {
  const [first, second] = SNAPSHOT_KEYS.map((key) => ({ key, snapshot: intact<Snapshot>(ctx, key) }));
  const isSecondNewer = (second?.snapshot?.index ?? 0) > (first?.snapshot?.index ?? 0);
  const { key, snapshot } = (isSecondNewer ? second : first) as NonNullable<typeof first>;
  return snapshot === undefined ? undefined : { key, snapshot };
}

/** What a sole voter may count as its own vote and copy. Undefined for other servers, and where writes are durable at once. */
export function readSynced(ctx: Context, raft: RaftState): Moment["synced"] {
  const { configuration, durable, commitIndex } = raft;
  if (configuration.voters.length > 1 || !ctx.diskIsDelayed()) return undefined;
  let index = commitIndex;
  while (index < lastIndexOf(durable.log) && ctx.diskIsSynced(entryKey(index + 1))) index++;
  return { term: ctx.diskIsSynced(META_KEY) ? durable.term : 0, index };
}

/** Makes the writes of a step durable. False if the disk refused, and then it is unchanged. Without a disk watch, a refusal raises. */
export function write(ctx: Context, writes: Writes): boolean {
  const { meta, snapshot, deleted, compacted, endIndex, commitIndex } = writes;
  const isHintOnly = meta === undefined && snapshot === undefined && endIndex === undefined;
  if (isHintOnly && commitIndex === undefined) return true;
  // A full disk still deletes, so it must refuse before the first deletion.
  const deletes = deleted !== undefined || compacted !== undefined;
  const isWritten = (!deletes || mayWrite(ctx)) && writeUnlessRefused(ctx, () => writeRecords(ctx, writes));
  return isWritten || isHintOnly || ctx.hasDefect("raft_ignores_refused_write");
}

function writeRecords(ctx: Context, writes: Writes): void {
  const { meta, snapshot, deleted, compacted, entries, endIndex, commitIndex } = writes;
  if (meta !== undefined) {
    ctx.diskPut(META_COPY_KEY, meta);
    ctx.diskPut(META_KEY, meta);
  }
  if (snapshot !== undefined) {
    const [first, second] = SNAPSHOT_KEYS;
    ctx.diskPut(newestSnapshot(ctx)?.key === first ? second : first, snapshot);
  }
  if (deleted !== undefined) {
    const [from, to] = deleted;
    const isWhole = endIndex === (entries.at(-1)?.index ?? from - 1);
    if (isWhole) ctx.diskPut(END_KEY, from - 1);
    for (let index = to; index >= from; index--) ctx.diskDelete(entryKey(index));
  }
  if (compacted !== undefined) {
    const [from, to] = compacted;
    for (let index = from; index <= to; index++) ctx.diskDelete(entryKey(index));
  }
  for (const entry of entries) ctx.diskPut(entryKey(entry.index), entry);
  if (endIndex !== undefined) ctx.diskPut(END_KEY, endIndex);
  if (commitIndex !== undefined) ctx.diskPut(COMMIT_KEY, commitIndex);
}
