/** The tables of all benchmarks: plain columns for the command line, and Markdown for what goes into the manual. */

type Cell = string | number | undefined;
type Rows = readonly (readonly string[])[];

/** Columns aligned with spaces. */
export function renderTable(rows: Rows): string {
  return padded(rows)
    .map((row) => row.join("  ").trimEnd())
    .join("\n");
}

/** One line of a Markdown table, for a table that is written a row at a time. */
export function markdownRow(cells: readonly Cell[]): string {
  return lineOf(cells.map(markdownCell));
}

/** An aligned Markdown table, with a column for each field that any row has. */
export function markdownTable(records: readonly Readonly<Record<string, Cell>>[]): string {
  const names = [...new Set(records.flatMap(Object.keys))];
  if (names.length === 0) return "";
  const rows = [names, names.map(() => "---"), ...records.map((record) => names.map((name) => record[name]))];
  return padded(rows.map((cells) => cells.map(markdownCell)))
    .map(lineOf)
    .join("\n");
}

export function printTable(records: readonly Readonly<Record<string, Cell>>[]): void {
  process.stdout.write(`${markdownTable(records)}\n`);
}

function padded(rows: Rows): Rows {
  const widths = (rows[0] ?? []).map((_, column) => Math.max(...rows.map((row) => row[column]?.length ?? 0)));
  return rows.map((row) => row.map((cell, column) => cell.padEnd(widths[column] ?? 0)));
}

function markdownCell(cell: Cell): string {
  return String(cell ?? "").replaceAll("|", "\\|");
}

function lineOf(cells: readonly string[]): string {
  return `| ${cells.join(" | ")} |`;
}
