/**
 * Follow mode of the event log: scrolling freezes the rows, and newer events are only counted. Older events stay
 * reachable while they are retained.
 *
 * Invariant: while held, a row keeps its place; rows are only ever added at the old end.
 */
import type { EventRow, EventsAssigns } from "../../../host/assigns/views.ts";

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
