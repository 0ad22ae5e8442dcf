/** Reader version 2, which keeps only what each cell's format shows. Models and links of release 0.4.0 depend on this text. */

import { type FormatKind, numberText, SECOND_MS } from "./number-formats.ts";
import type { Grid } from "./sheet-text.ts";

const AS_CLOCK: Partial<Record<FormatKind, FormatKind>> = { seconds: "time", elapsedSeconds: "duration" };

/** Replaces each number by its text. `kinds` has a gap for a plain number. */
export function applyShownFormats(
  grid: Grid,
  kinds: readonly (readonly FormatKind[])[],
  is1904: boolean,
): void {
  for (let column = 0; column < (grid[0]?.length ?? 0); column++) {
    // Percentages less the other numbers.
    let lead = 0;
    for (const [row, cells] of grid.entries())
      if (typeof cells[column] === "number") lead += kinds[row]?.[column] === "percent" ? 1 : -1;
    for (const [row, cells] of grid.entries()) {
      const value = cells[column];
      if (typeof value !== "number") continue;
      const own = kinds[row]?.[column] ?? "number";
      const isUnformatted = own === "number" && lead >= 0 && Math.abs(value) <= 1;
      const kind = isUnformatted ? "percent" : own === "percent" && lead < 0 ? "number" : own;
      cells[column] = numberText(value, AS_CLOCK[kind] ?? kind, is1904, SECOND_MS);
    }
  }
}
