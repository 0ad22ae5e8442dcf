/**
 * Crash recovery: rebuilds a server's state from its disk, which is empty on the first start.
 *
 * The log is the contiguous run of entries around the end of the newest readable snapshot. Anything else comes from an
 * interrupted write and is deleted, so that it cannot be mistaken for part of a later log. A missing entry that was once durable
 * may have been acknowledged, and counts as data loss.
 */

import type { Context } from "#beam/kernel/index.ts";
import { COMMIT_KEY, END_KEY, entryKey, META_COPY_KEY, META_KEY } from "./disk-keys.ts";
import { intact, newestSnapshot } from "./durable.ts";
import type { LogEntry, Snapshot } from "./entry.ts";
import { appendEntries, EMPTY_LOG, lastIndexOf, type RaftLog, startLog } from "./log.ts";
import type { Durable } from "./raft-state.ts";

type Meta = { readonly term: number; readonly votedFor: number | null };

export interface Recovered {
  readonly durable: Durable;
  readonly commitIndex: number;
  /** The last index that had been durable. It is beyond the recovered log if a record was damaged later. */
  readonly lostIndex: number;
}

/** Reads the disk, and clears away what is no part of the log. */
export function recover(ctx: Context): Recovered {
  const snapshot = newestSnapshot(ctx)?.snapshot ?? null;
  const log = readLog(ctx, snapshot);
  clearBehind(ctx, lastIndexOf(log));
  const { term, votedFor } = readMeta(ctx);
  const commitIndex = intact<number>(ctx, COMMIT_KEY) ?? 0;
  const lostIndex = intact<number>(ctx, END_KEY) ?? 0;
  return { durable: { term, votedFor, log, snapshot }, commitIndex, lostIndex };
}

/** Term and vote are written twice, so that the last write before a crash damages one of them at most. */
function readMeta(ctx: Context): Meta {
  const meta = intact<Meta>(ctx, META_KEY);
  const copy = intact<Meta>(ctx, META_COPY_KEY);
  if (meta === undefined && copy !== undefined) ctx.diskPut(META_KEY, copy);
  return meta ?? copy ?? { term: 0, votedFor: null };
}

function readLog(ctx: Context, snapshot: Snapshot | null): RaftLog {
  const entryOn = (index: number): LogEntry | undefined => intact<LogEntry>(ctx, entryKey(index));
  const base = baseOf(snapshot, entryOn);
  const entries: LogEntry[] = [];
  for (let index = base.baseIndex + 1; ; index++) {
    const entry = entryOn(index);
    if (entry === undefined) return appendEntries(base, entries);
    entries.push(entry);
  }
}

/** Finds the log's base by walking back from the snapshot's last index through the contiguous entries on disk. */
function baseOf(snapshot: Snapshot | null, entryOn: (index: number) => LogEntry | undefined): RaftLog {
  if (snapshot === null) return EMPTY_LOG;
  const { index, term } = snapshot;
  if (entryOn(index)?.term !== term) return startLog(index, term);
  let first = index;
  while (first > 1 && entryOn(first - 1) !== undefined) first--;
  return first === 1 ? EMPTY_LOG : startLog(first, (entryOn(first) as LogEntry).term);
}

function clearBehind(ctx: Context, lastIndex: number): void {
  let last = Math.max(lastIndex, intact<number>(ctx, END_KEY) ?? 0);
  while (ctx.diskGet(entryKey(last + 1)) !== undefined) last++;
  for (let index = last; index > lastIndex; index--) {
    if (ctx.diskGet(entryKey(index)) !== undefined) ctx.diskDelete(entryKey(index));
  }
}
