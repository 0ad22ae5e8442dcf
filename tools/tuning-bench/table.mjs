/**
 * Prints a Markdown table, whose columns are the fields of the first row.
 *
 * @param {readonly Record<string, string | number>[]} rows
 */
export function printTable(rows) {
  const names = Object.keys(rows[0] ?? {});
  const lines = [names, names.map(() => "---"), ...rows.map((row) => names.map((name) => row[name]))];
  for (const cells of lines) console.log(`| ${cells.join(" | ")} |`);
}
