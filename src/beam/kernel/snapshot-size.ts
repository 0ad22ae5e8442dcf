/**
 * Estimates the memory that a snapshot holds beyond another, by counting, since JavaScript does not expose object sizes.
 * Terms are compared by identity, so shared structure counts once.
 *
 * The constants are for 64-bit V8 without pointer compression, and within a factor of two elsewhere.
 */

import type { Process } from "./process.ts";
import type { NodeSnapshot } from "./snapshot.ts";
import type { Term } from "./term.ts";
import { type Seen, termBytes, WORD_BYTES } from "./term-size.ts";

const PROCESS_BYTES = 260;
const PARTS_BYTES = 200;
const FRAME_BYTES = 160;
/** A timer, an entry of the queue, a watch, a name. */
const ENTRY_BYTES = 72;
const ROW_BYTES = 48;

/** Bytes that `snapshot` holds, excluding what it shares with `other`. Typed arrays in `seen` are counted already. */
export function snapshotBytes(
  snapshot: NodeSnapshot,
  other: NodeSnapshot | undefined,
  seen: Seen = new Set(),
): number {
  const { watches } = snapshot;
  const entries =
    snapshot.inbound.length +
    snapshot.later.length +
    snapshot.timers.length +
    watches.owned.length +
    watches.heldOn.length +
    snapshot.names.size +
    snapshot.streams.length;
  let bytes =
    ENTRY_BYTES * entries +
    WORD_BYTES * (snapshot.arrivals.length + snapshot.ready.length + snapshot.spareHandles.length);
  for (const [slot, process] of snapshot.slots.entries()) {
    bytes += WORD_BYTES;
    if (process !== undefined) bytes += processBytes(process, other?.slots[slot], seen);
  }
  for (const [i, { rows }] of snapshot.tables.entries()) {
    if (rows !== other?.tables[i]?.rows) bytes += mapBytes(rows, other?.tables[i]?.rows, seen);
  }
  return bytes + mapBytes(snapshot.disk.files, other?.disk.files, seen);
}

function processBytes(process: Process, other: Process | undefined, seen: Seen): number {
  const before = other?.pid === process.pid ? other : undefined;
  let bytes = PROCESS_BYTES + termBytes(process.state, before?.state, seen);
  if (process.rare !== undefined) bytes += PARTS_BYTES;
  if (process.mailbox !== undefined) bytes += PARTS_BYTES + WORD_BYTES * process.mailboxLength;
  if (process.frame !== undefined) {
    bytes += FRAME_BYTES + termBytes(process.frame.input, before?.frame?.input, seen);
    bytes += termBytes(process.frame.answers as Term, before?.frame?.answers as Term, seen);
  }
  return bytes;
}

function mapBytes<K>(
  rows: Iterable<[K, Term]>,
  other: { get(key: K): Term } | undefined,
  seen: Seen,
): number {
  let bytes = 0;
  for (const [key, value] of rows) bytes += ROW_BYTES + termBytes(value, other?.get(key), seen);
  return bytes;
}
