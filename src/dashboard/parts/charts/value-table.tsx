/** A chart's values as a table of formatted cells. The first cell of a row is its header, and is unique. */

import type { ReactNode } from "react";
import { PlainTable } from "../plain-table.tsx";

interface ValueTableProps {
  readonly title: string;
  readonly columns: readonly string[];
  readonly rows: readonly (readonly string[])[];
  readonly height: number;
}

export function ValueTable({ title, columns, rows, height }: ValueTableProps): ReactNode {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable with the keyboard.
    <section className="chart-table" aria-label={`${title}, as a table`} tabIndex={0} style={{ height }}>
      <PlainTable
        rows={rows}
        rowId={([header = ""]) => header}
        columns={columns.map((title, index) => ({ title, cell: (row: readonly string[]) => row[index] }))}
      />
    </section>
  );
}
