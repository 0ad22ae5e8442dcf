/** Tracks whether the log follows the run or is held at the reader's position. */
import { useState } from "react";
import type { EventRow, EventsAssigns } from "#worker/assigns/views.ts";

export interface Log {
  readonly rows: readonly EventRow[];
  /** Index of the event under the keyboard cursor. */
  readonly active: number | null;
  readonly newer: number;
  readonly held: boolean;
  /** Grows each time the log goes back to following, which is when it returns to its top. */
  readonly round: number;
  readonly move: (index: number) => void;
  readonly scrolled: (top: number) => void;
  readonly follow: () => void;
}

/** `query` identifies the filters. Changing them releases a held log. */
export function useLog(assigns: EventsAssigns, query: string): Log {
  const [held, setHeld] = useState<{ readonly log: HeldLog; readonly query: string } | null>(null);
  const [activeId, setActiveId] = useState<string | null>(null);
  const [round, setRound] = useState(0);
  const current = held?.query === query ? held.log : null;
  const rows = shownRows(current, assigns);
  const found = activeId === null ? -1 : rows.findIndex((row) => row.id === activeId);
  const hold = () => {
    if (current === null) setHeld({ log: holdLog(assigns), query });
  };
  return {
    rows,
    active: found < 0 ? null : found,
    newer: newerCount(current, assigns),
    held: current !== null,
    round,
    move: (index) => {
      hold();
      setActiveId(rows[index]?.id ?? null);
    },
    scrolled: (top) => {
      if (top > 0) hold();
      else if (activeId === null) setHeld(null);
    },
    follow: () => {
      setHeld(null);
      setActiveId(null);
      setRound(round + 1);
    },
  };
}

// Follow mode of the event log: scrolling freezes the rows, and newer events are only counted. Older events stay
// reachable while they are retained.
//
// Invariant: while held, a row keeps its place; rows are only ever added at the old end.

export interface HeldLog {
  readonly rows: readonly EventRow[];
  /** The number of matching events when the log was held, used to count newer ones. */
  readonly matching: number;
}

export function holdLog(assigns: EventsAssigns): HeldLog {
  return { rows: assigns.rows, matching: assigns.matching };
}

/** The rows to show: the held ones, continued by older ones that have arrived since. */
export function shownRows(held: HeldLog | null, assigns: EventsAssigns): readonly EventRow[] {
  if (held === null) return assigns.rows;
  const oldest = held.rows.at(-1);
  if (oldest === undefined) return assigns.rows;
  const at = assigns.rows.findLastIndex((row) => row.id === oldest.id);
  if (at < 0 || at === assigns.rows.length - 1) return held.rows;
  return [...held.rows, ...assigns.rows.slice(at + 1)];
}

/** Events that have happened since the log was held. */
export function newerCount(held: HeldLog | null, assigns: EventsAssigns): number {
  return held === null ? 0 : Math.max(0, assigns.matching - held.matching);
}
