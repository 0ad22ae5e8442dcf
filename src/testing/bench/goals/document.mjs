// Updates the tables of docs/benchmarks.md. A new measurement replaces the old row.
import { markdownRow } from "../../commands/measuring/table.ts";

const NO = "**no**";
const HEADINGS = { Goals: "## The page", Pages: "## Lighthouse" };

/**
 * The document with these rows in their tables.
 *
 * @param {string} text
 * @param {readonly import("./main.mjs").Row[]} rows
 * @returns {string}
 */
export function renewed(text, rows) {
  return rows.reduce(withRow, text);
}

/**
 * @param {string} text
 * @param {import("./main.mjs").Row} row
 */
function withRow(text, { table, name, cells, holds }) {
  if (table === undefined) return text;
  const line = markdownRow([name, ...cells, holds ? "yes" : NO]);
  const lines = text.split("\n");
  const heading = lines.indexOf(HEADINGS[table]);
  if (heading < 0) throw new Error(`docs/benchmarks.md has no heading "${HEADINGS[table]}"`);
  const first = lines.findIndex((other, i) => i > heading && other.startsWith("| -"));
  const end = lines.findIndex((other, i) => i > first && !other.startsWith("|"));
  const place = lines.findIndex((other, i) => i > first && i < end && other.startsWith(`| ${name} |`));
  lines.splice(place < 0 ? end : place, place < 0 ? 0 : 1, line);
  return lines.join("\n");
}
