/** How numbers are written, by pages and by the worker's sentences alike. A missing value is an en dash, never a zero. */

import { SECOND_US } from "#beam/base/index.ts";

export const NBSP = "\u00a0";
const MISSING = "–";
/** Enough for three digits of the smallest number written without an exponent. */
const DECIMALS_MAX = 6;

/** A measured quantity with three significant digits and its unit: `formatNumber(12345, "events/s")` is `12.3 k events/s`. */
export function formatNumber(value: number | null, unit = ""): string {
  if (value === null || Number.isNaN(value)) return MISSING;
  if (!Number.isFinite(value)) return value > 0 ? "∞" : "−∞";
  if (unit === "us" || (unit === "ns" && Math.abs(value) >= 999.5))
    return formatNumber(unit === "us" ? value : value / 1_000, "µs");
  // A time takes the next larger unit, never a prefix.
  if (Math.abs(value) >= 999.5 && (unit === "µs" || unit === "ms"))
    return formatNumber(value / 1_000, unit === "ms" ? "s" : "ms");
  if (unit === "s") return `${significant(value)}${NBSP}s`;
  const [scaled, prefix] = scale(value);
  // kB is one word; "k events" are two.
  const gap = prefix !== "" && unit !== "" && unit !== "B" ? NBSP : "";
  const suffix = `${prefix}${gap}${unit}`;
  if (unit === "%" || unit === "×") return `${significant(value)}${unit}`;
  return suffix === "" ? significant(scaled) : `${significant(scaled)}${NBSP}${suffix}`;
}

/** A whole count in full, in groups of three: `1 234 567`. */
export function formatCount(value: number | null): string {
  if (value === null) return MISSING;
  const digits = String(Math.abs(Math.trunc(value)));
  const grouped = digits.replace(/\B(?=(\d{3})+(?!\d))/g, NBSP);
  return value < 0 ? `−${grouped}` : grouped;
}

/** A count with its noun: `1 request`, `1 200 requests`. */
export function counted(count: number, noun: string, plural = `${noun}s`): string {
  return `${formatCount(count)} ${count === 1 ? noun : plural}`;
}

/** How long clients wait, in whole milliseconds unless it is less than one: `65 ms`, `1.23 s`. */
export function formatLatency(ms: number | null): string {
  return formatNumber(ms === null ? null : ms < 1 ? Number(ms.toPrecision(2)) : Math.round(ms), "ms");
}

/** The virtual time of an event or of now, in whole milliseconds so that its width stays the same: `t 12.345 s`. */
export function formatTime(us: number | null): string {
  return us === null ? MISSING : `t${NBSP}${(us / SECOND_US).toFixed(3)}${NBSP}s`;
}

/** A span of virtual time with three significant digits: `850 µs`, `12.3 ms`, `4.57 s`. */
export function formatDuration(us: number | null): string {
  return formatNumber(us, "µs");
}

/** A span in a sentence or a label, rounded further than in a table: `2.4 ms`, `203 ms`, `1.5 s`. */
export function formatRoundedDuration(us: number): string {
  if (us >= 999_500) return formatSeconds(us / SECOND_US);
  return `${us < 10_000 ? Math.max(1, Math.round(us / 100)) / 10 : Math.round(us / 1_000)} ms`;
}

/** A time in a sentence or a label, by default to a tenth of a second: `12.0 s`. */
export function formatSeconds(seconds: number, decimals = 1): string {
  return `${seconds.toFixed(decimals)} s`;
}

/** A time to a hundredth of a second, which tells the steps of a protocol apart: `12.05 s`. */
export function formatExactSeconds(us: number): string {
  return `${(us / SECOND_US).toFixed(2)}${NBSP}s`;
}

/** A variable's value. A fraction is rounded to three significant digits, and anything else is written in full. */
export function formatVariableValue(value: unknown): string {
  return String(typeof value === "number" && !Number.isInteger(value) ? Number(value.toPrecision(3)) : value);
}

function scale(value: number): readonly [number, string] {
  const size = Math.abs(value);
  if (size >= 999_500_000) return [value / 1e9, "G"];
  if (size >= 999_500) return [value / 1e6, "M"];
  if (size >= 999.5) return [value / 1e3, "k"];
  return [value, ""];
}

/** Three significant digits without an exponent; integers below 1000 stay integers. */
function significant(value: number): string {
  const size = Math.abs(value);
  if (size === 0) return "0";
  if (Number.isInteger(value) && size < 1000) return signed(value, String(size));
  if (size < 0.0005)
    return signed(value, size.toExponential(2).replace("e-", "·10⁻").replace(/\d+$/, superscript));
  return signed(value, size.toFixed(decimalsOf(size)));
}

/** Decimals that leave three significant digits, counted after rounding: 0.09996 is written 0.100. */
function decimalsOf(size: number): number {
  let decimals = 0;
  for (let limit = 99.95; size < limit && decimals < DECIMALS_MAX; limit /= 10) decimals++;
  return decimals;
}

function signed(value: number, text: string): string {
  return value < 0 ? `−${text}` : text;
}

function superscript(digits: string): string {
  return [...digits].map((digit) => "⁰¹²³⁴⁵⁶⁷⁸⁹"[Number(digit)] ?? digit).join("");
}
