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
import type { InspectorSection } from "../assigns/views.ts";

const ROWS_MAX = 50;
const ROW_LENGTH_MAX = 200;

export function tablesOf(node: Node, { pid }: Process): readonly InspectorSection[] {
  return [...node.tables.values()].flatMap((table) => {
    if (table.owner !== pid) return [];
    const rows: [key: Term, value: Term][] = [];
    for (const row of table.rows) if (rows.push(row) === ROWS_MAX) break;
    const ets = readElixirTable(table.name, rows[0]?.[1], ROWS_MAX);
    if (ets !== undefined) return sectionOf(ets, (term) => formatElixir(term, ROW_LENGTH_MAX, node));
    // The Elixir runtime keeps its own records in tables whose names begin with a dollar sign.
    if (table.name.startsWith("$")) return [];
    return sectionOf({ name: table.name, size: table.rows.size, rows }, (term) =>
      formatTerm(term, ROW_LENGTH_MAX),
    );
  });
}

function sectionOf({ name, size, rows }: TableContents, write: (term: Term) => string): InspectorSection {
  const rest = size > rows.length ? [`and ${formatCount(size - rows.length)} more`] : [];
  return {
    title: `Table ${write(name)}`,
    rows: [...rows.map(write), ...rest].map((text) => ({ text, detail: null, target: null })),
    empty: "No rows.",
  };
}
