/** Values and targets as text, the same on the page and on the command line. */

import type { Criterion } from "../criteria/criterion.ts";

export function formatValue(value: number | null, unit: string): string {
  if (value === null) return "(not observed)";
  const rounded = Math.abs(value) >= 1 ? Number(value.toFixed(2)) : Number(value.toPrecision(2));
  return unit.startsWith("%") ? `${rounded}${unit}` : `${rounded} ${unit}`.trimEnd();
}

export function formatTarget({ target, unit }: Pick<Criterion, "target" | "unit">): string {
  return `${target.comparison} ${formatValue(target.value, unit)}`;
}
