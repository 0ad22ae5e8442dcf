/**
 * Counts the work done on this thread, for the budget of a test: function calls, and the list cells, map entries and
 * bytes that are made or traversed, since one call of a native function may handle thousands. No simulated code reads it.
 */
export const METER = { work: 0 };

/** A call counts 1. A cell also costs memory and its collection. */
export const CELL_WORK = 5;

/** For bytes that are handled one by one. Slicing and appending take constant time, and are not counted. */
export function countBytes(count: number): void {
  METER.work += count >> 2;
}
