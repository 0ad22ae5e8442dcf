/**
 * The keyboard cursor of the process table. It tracks a process, not a row index, so that a kill key never hits a
 * process that has just moved into the row.
 */
import type { ProcessRow } from "#worker/assigns/views.ts";

export interface ProcessCursor {
  readonly pid: string | null;
  /** The process's last known row. Arrow keys continue from there when it has left the window. */
  readonly index: number;
}

export interface RowsInView {
  readonly from: number;
  readonly rows: readonly ProcessRow[];
  /** Where the worker says the followed process is, also far from the rows in view. */
  readonly followed: { readonly pid: string; readonly index: number } | null;
}

/** The cursor after the rows have changed: same process, at the place where it is now; the same object if it stays. */
export function followProcess(cursor: ProcessCursor | null, viewport: RowsInView): ProcessCursor | null {
  if (cursor === null) return null;
  const here = rowAt(viewport, cursor.index);
  if (cursor.pid === null) return here === undefined ? cursor : { pid: here.pid, index: cursor.index };
  if (here?.pid === cursor.pid) return cursor;
  const found = viewport.rows.findIndex((row) => row.pid === cursor.pid);
  if (found >= 0) return { pid: cursor.pid, index: viewport.from + found };
  const { followed } = viewport;
  const isMoved = followed?.pid === cursor.pid && followed.index !== cursor.index;
  return isMoved ? { pid: cursor.pid, index: followed.index } : cursor;
}

/** The row under the cursor; undefined when that process is not among the rows that have arrived. */
export function rowUnder(cursor: ProcessCursor | null, viewport: RowsInView): ProcessRow | undefined {
  return cursor === null ? undefined : viewport.rows.find((row) => row.pid === cursor.pid);
}

/** The row at an index of the whole table. */
export function rowAt(viewport: RowsInView, index: number): ProcessRow | undefined {
  return viewport.rows[index - viewport.from];
}
