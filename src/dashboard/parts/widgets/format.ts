/**
 * How quantities are written: the unit always, three significant digits, one spelling of virtual time.
 *
 * Invariants: a space that belongs to a quantity does not break ("12.3 ms" stays on one line); a missing value is
 * an en dash, never a zero.
 */

import { NBSP } from "#analysis/figures/numbers.ts";

export { formatCount, formatDuration, formatNumber, formatTime } from "#analysis/figures/numbers.ts";

/** Playback speed: `0.25×`, `max`. */
export function formatSpeed(speed: number): string {
  return Number.isFinite(speed) ? `${speed}×` : "max";
}

/** Inserts non-breaking spaces between numbers and their units, and inside sums. */
export function unbroken(text: string): string {
  return text
    .replace(/(\d) (?=(?:µs|ms|s|min|h|%|kB|MB|GB|Sek|Min)(?![\p{L}\d]))/gu, `$1${NBSP}`)
    .replace(/([\d)}]) ([×·+−=/]) (?=[\d({])/g, `$1${NBSP}$2${NBSP}`);
}
