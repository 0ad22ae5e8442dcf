/** Values and targets as text, the same on the page and on the command line. */

import type { Criterion } from "../criteria/criterion.ts";

export function formatValue(value: number | null, unit: string): string {
  if (value === null) return "–";
  const isShare = unit.startsWith("%");
  // With one decimal, a share just below 100% would read as its target.
  const decimals = isShare && value < 99.9 ? 1 : 2;
  const rounded = Number(Math.abs(value) >= 1 ? value.toFixed(decimals) : value.toPrecision(2));
  if (isShare) return `${rounded}${unit}`;
  return `${rounded} ${rounded === 1 ? singularOf(unit) : unit}`.trimEnd();
}

/** A criterion without a value has failed, and this says how. */
export function formatResult(
  value: number | null,
  { unit, noValue }: Pick<Criterion, "unit" | "noValue">,
): string {
  return value === null ? (noValue ?? "no correct result") : formatValue(value, unit);
}

/** A unit that counts has one regular plural noun. "ms" and "s" are too short to match. */
function singularOf(unit: string): string {
  return unit.replace(/(?<=[a-z]{2})(?:ies|(?<=ss|sh)es|s)\b/, (ending) => (ending === "ies" ? "y" : ""));
}

export function formatTarget({ target, unit }: Pick<Criterion, "target" | "unit">): string {
  return `${target.comparison} ${formatValue(target.value, unit)}`;
}
