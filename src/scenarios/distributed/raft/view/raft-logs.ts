/** Compares the servers' logs, and chooses the few indexes at which they tell what has happened. */

import type { InputNote } from "../../../../analysis/run/input-note.ts";
import { isTagged, type Term } from "../../../../engine/kernel/index.ts";
import type { Lane } from "../../../../host/raft-log/reading.ts";
import { LOG_COLUMNS, type RaftData, type RaftEntry, type RaftServer } from "./raft-assigns.ts";

/** Columns before the first difference, and for the newest entries. */
const [LEAD_IN, TAIL] = [2, 3];
/** How far back from the end of a log a committed entry with too few copies is looked for. */
const UNSAFE_WITHIN = 64;

function holdersOf(lanes: readonly Lane[], index: number, term: number): readonly Lane[] {
  return lanes.filter((lane) => lane.entryAt(index)?.term === term);
}

function isCommitted(lanes: readonly Lane[], index: number, term: number): boolean {
  return holdersOf(lanes, index, term).some(({ commitIndex }) => commitIndex >= index);
}

/** The index after the last committed entry of this log. */
export function firstOpenOf(lanes: readonly Lane[], lane: Lane): number {
  for (let index = Math.max(lane.commitIndex, lane.baseIndex) + 1; ; index++) {
    const entry = lane.entryAt(index);
    if (entry === undefined || !isCommitted(lanes, index, entry.term)) return index;
  }
}

export function waitingOf(lanes: readonly Lane[], lane: Lane): RaftServer["waiting"] {
  const index = firstOpenOf(lanes, lane);
  const term = lane.entryAt(index)?.term;
  if (term === undefined) return null;
  return { count: lane.lastIndex - index + 1, term, copies: holdersOf(lanes, index, term).length };
}

/** A note records the uncommitted entries at its input. Those that a log has lost since were overwritten or torn. */
export function droppedOf(
  lanes: readonly Lane[],
  lane: Lane,
  notes: readonly InputNote[],
): RaftServer["dropped"] {
  const dropped = new Map<number, RaftServer["dropped"][number]>();
  const noted = notes.flatMap(({ open }) =>
    open.map((one) => ({ ...one, wasOfOldTerm: open.some(({ term }) => term > one.term) })),
  );
  for (const { index, term, nodes, wasOfOldTerm } of noted) {
    const isGone = index > lane.baseIndex && lane.entryAt(index)?.term !== term;
    if (isGone && nodes.includes(lane.node.index) && !isCommitted(lanes, index, term))
      dropped.set(index, {
        index,
        term,
        wasOfOldTerm,
        copies: Math.max(nodes.length, dropped.get(index)?.copies ?? 0),
      });
  }
  return [...dropped.values()].sort((a, b) => a.index - b.index);
}

export function unsafeOf(lanes: readonly Lane[], needed: number): RaftData["unsafe"] {
  for (const { commitIndex, entryAt } of lanes)
    for (let index = commitIndex; index > commitIndex - UNSAFE_WITHIN; index--) {
      const term = entryAt(index)?.term;
      if (term === undefined) break;
      const holders = lanes.filter((lane) => lane.baseIndex >= index || lane.entryAt(index)?.term === term);
      if (holders.length < needed) return { index, holders: holders.map(({ node }) => node.name) };
    }
  return null;
}

/** The first index of `term` in this log, or of what a snapshot has left of that term. */
export function termStartOf({ entryAt, baseIndex, lastIndex }: Lane, term: number): number {
  let [low, high] = [baseIndex + 1, lastIndex + 1];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((entryAt(middle)?.term ?? 0) >= term) high = middle;
    else low = middle + 1;
  }
  return low;
}

/** The newest entries. If `focus` is too far back to be among them, those around it come first. Null stands for entries left out. */
export function columnsOf(focus: number, last: number): RaftData["columns"] {
  const range = (from: number, length: number): number[] => Array.from({ length }, (_, i) => from + i);
  if (last <= LOG_COLUMNS) return range(1, LOG_COLUMNS);
  const from = Math.max(1, focus - LEAD_IN);
  if (last - from < LOG_COLUMNS - 1) return [null, ...range(last - LOG_COLUMNS + 2, LOG_COLUMNS - 1)];
  const before = from > 1 ? [null] : [];
  const shown = LOG_COLUMNS - before.length - 1 - TAIL;
  return [...before, ...range(from, shown), null, ...range(last - TAIL + 1, TAIL)];
}

export function entryOf(
  lanes: readonly Lane[],
  lane: Lane,
  index: number,
  unsafe: RaftData["unsafe"],
): RaftEntry | null {
  if (index <= lane.baseIndex) return { term: null, state: "committed", isChange: false };
  const entry = lane.entryAt(index);
  if (entry === undefined) return null;
  const isUnsafe = unsafe?.index === index && unsafe.holders.includes(lane.node.name);
  return {
    term: entry.term,
    state: isUnsafe ? "unsafe" : isCommitted(lanes, index, entry.term) ? "committed" : "uncommitted",
    isChange: entry.kind === "configuration" || isTagged(entry.command as Term, "change"),
  };
}
