/** Turns the values of a sheet into CSV text, and fills its merged ranges. */

/** A sheet's cells, by row and column. */
export type Grid = unknown[][];

/** Indices from 0, with both ends included. */
export interface MergedRange {
  readonly top: number;
  readonly left: number;
  readonly bottom: number;
  readonly right: number;
}

const SECOND_MS = 1_000;
const DAY_SECONDS = 86_400;

/**
 * Copies each merged value into all its cells, and returns the columns that this changed, in order. A value that is alone
 * in its row is a title or a footnote, and does not spread sideways.
 */
export function fillMerged(grid: Grid, ranges: readonly MergedRange[]): readonly number[] {
  const width = grid[0]?.length ?? 0;
  const isFilled = (cell: unknown): boolean => cell !== null && cell !== "";
  let room = grid.length * width;
  const parts = ranges.map(({ top, left, bottom, right }) => {
    const [value, end] = [grid[top]?.[left] ?? null, Math.min(right + 1, width)];
    const rows = left < end ? grid.slice(top, bottom + 1) : [];
    room -= rows.length * (end - left);
    if (room < 0) throw new Error("its merged ranges overlap");
    // LibreOffice keeps the values that a merge hides.
    for (const cells of rows) cells.fill(null, left, end)[left] = value;
    return { value, rows, left, end };
  });
  const shared = new Set(grid.filter((cells) => cells.filter(isFilled).length > 1));
  const changed = new Set<number>();
  for (const { value, rows, left, end } of parts) {
    const inTable = rows.filter((cells) => shared.has(cells));
    for (const cells of inTable) cells.fill(value, left, end);
    if (isFilled(value) && inTable.length * (end - left) > 1)
      for (let column = left; column < end; column++) changed.add(column);
  }
  return [...changed].sort((a, b) => a - b);
}

export function csvOf(grid: Grid, is1904: boolean): string {
  return grid.map((cells) => `${cells.map((cell) => fieldOf(cell, is1904)).join()}\n`).join("");
}

function fieldOf(cell: unknown, is1904: boolean): string {
  if (cell instanceof Date) return guessedDateText(cell, is1904);
  if (typeof cell === "boolean") return cell ? "TRUE" : "FALSE";
  if (typeof cell !== "string") return String(cell ?? "");
  return /[",;|\t\r\n]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell;
}

/** A date that the library recognised, as release 0.3.0 wrote it. Links and models of that release depend on this text. */
function guessedDateText(date: Date, is1904: boolean): string {
  if (Number.isNaN(date.getTime())) return "";
  const seconds = Math.round(date.getTime() / SECOND_MS);
  const [day = "", time = ""] = new Date(seconds * SECOND_MS).toISOString().split(/[T.]/);
  const elapsed = seconds - (is1904 ? Date.UTC(1904, 0, 1) : Date.UTC(1899, 11, 30)) / SECOND_MS;
  if (elapsed >= 0 && elapsed < 2 * DAY_SECONDS)
    return `${String(Math.floor(elapsed / 3_600)).padStart(2, "0")}${time.slice(2)}`;
  return time === "00:00:00" ? day : `${day} ${time}`;
}
