/** The ETS tables that a process owns, as sections of the inspector. */

import { formatCount } from "../../analysis/figures/numbers.ts";
import {
  formatElixir,
  formatTerm,
  type Node,
  type Process,
  readElixirTable,
  type TableContents,
  type Term,
} from "../../engine/kernel/index.ts";
import { callbackStateOf, entriesInRows } from "../../engine/otp/index.ts";
import type { InspectorSection } from "../assigns/views.ts";

/** Of the tables in which the Elixir runtime keeps its own records. */
const RUNTIME_PREFIX = "$";
const TABLES_MAX = 20;
const ROWS_MAX = 50;
const ROW_LENGTH_MAX = 200;

export function tablesOf(node: Node, process: Process): readonly InspectorSection[] {
  const isRegistry = callbackStateOf(process)?.module === "registry_partition";
  const asElixir = (term: Term): string => formatElixir(term, ROW_LENGTH_MAX, node);
  const sections: InspectorSection[] = [];
  for (const table of node.tables.values()) {
    if (table.owner !== process.pid) continue;
    const rows: [key: Term, value: Term][] = [];
    for (const row of table.rows) if (rows.push(row) === ROWS_MAX) break;
    const contents = { name: table.name, size: table.rows.size, rows };
    const ets = readElixirTable(table.name, rows[0]?.[1], ROWS_MAX);
    if (ets !== undefined) sections.push(sectionOf(ets, asElixir));
    else if (isRegistry) {
      // A Registry's other table is an index of the same entries.
      if (!table.name.endsWith(".entries")) continue;
      const entries = entriesInRows(rows);
      const size = entries.length + contents.size - rows.length;
      sections.push(sectionOf({ name: table.name, size, rows: entries.slice(0, ROWS_MAX) }, asTerm));
    } else if (!table.name.startsWith(RUNTIME_PREFIX)) sections.push(sectionOf(contents, asTerm));
    if (sections.length > TABLES_MAX)
      return sections.with(-1, { title: "More tables", rows: [], empty: `Only ${TABLES_MAX} are shown.` });
  }
  return sections;
}

function asTerm(term: Term): string {
  return formatTerm(term, ROW_LENGTH_MAX);
}

function sectionOf({ name, size, rows }: TableContents, write: (term: Term) => string): InspectorSection {
  const rest = size > rows.length ? [`and ${formatCount(size - rows.length)} more`] : [];
  return {
    title: `Table ${write(name)}`,
    rows: [...rows.map(write), ...rest].map((text) => ({ text, detail: null, target: null })),
    empty: "No rows.",
  };
}
