/**
 * Computes the visible rows of a long list. All rows have the same height, so one formula replaces a windowing library.
 *
 * Invariant: 0 ≤ from ≤ to ≤ count, and every row that intersects the viewport is in that range.
 */

export interface Viewport {
  /** How far the list is scrolled, and the height that is seen, in CSS pixels. */
  readonly top: number;
  readonly height: number;
}

export interface RowList {
  readonly count: number;
  /** Height of every row in CSS pixels. */
  readonly rowHeight: number;
  /** Rows rendered above and below the viewport, so that fast scrolling shows no gap. */
  readonly overscan: number;
}

/** Indices `from` (included) to `to` (excluded) of the rows to draw. */
export function windowOf(viewport: Viewport, list: RowList): { readonly from: number; readonly to: number } {
  const first = Math.floor(viewport.top / list.rowHeight);
  const last = Math.ceil((viewport.top + viewport.height) / list.rowHeight);
  const from = Math.min(Math.max(0, first - list.overscan), list.count);
  return { from, to: Math.max(from, Math.min(list.count, last + list.overscan)) };
}
