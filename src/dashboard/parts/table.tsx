/** A sortable table with selectable rows, for rows that the page holds. Only the rows in view are rendered. */
import { type CSSProperties, type ReactNode, useMemo, useState } from "react";
import { DataGrid, GRID_HEADER_HEIGHT, type GridColumn, type GridSort } from "./widgets/data-grid.tsx";
import { useMedia } from "./widgets/use-media.ts";
import "./table.css";

export interface Column<R> {
  /** Unique in its table. */
  readonly title: string;
  /** The sort key, and the cell's text unless `render` is given. Null sorts last. */
  readonly value: (row: R) => string | number | null;
  readonly render?: (row: R) => ReactNode;
  /** Columns without a width share the remaining space. */
  readonly widthPx?: number;
  /** Aligned right, and sorted largest first on the first press. */
  readonly numeric?: boolean;
}

export interface TableProps<R> {
  readonly label: string;
  /** Define them outside the component: a new array renders every row again. */
  readonly columns: readonly Column<R>[];
  readonly rows: readonly R[];
  readonly rowId: (row: R) => string;
  /** The id of the selected row. */
  readonly selected?: string | null;
  /** Called on a click, Enter or Space. */
  readonly onSelect?: (row: R) => void;
  /** The table scrolls beyond this many rows. */
  readonly visibleRowsMax?: number;
  /** Shown when there are no rows. */
  readonly empty: string;
}

const FLEXIBLE_COLUMN_MIN_PX = 110;
const collator = new Intl.Collator("en", { numeric: true });

export function Table<R>(props: TableProps<R>): ReactNode {
  const { label, columns, rowId, selected, onSelect, visibleRowsMax = 12 } = props;
  const [sort, setSort] = useState<GridSort>({ column: "", descending: false });
  // An id and not an index, so that the keyboard stays on its row when live data reorders the table.
  const [activeId, setActiveId] = useState<string | null>(null);
  const rows = useMemo(() => sortRows(props.rows, columns, sort), [props.rows, columns, sort]);
  const gridColumns = useMemo(() => columns.map(toGridColumn), [columns]);
  const rowHeight = useMedia("(pointer: coarse)") ? 44 : 28;
  if (rows.length === 0) return <p className="hint">{props.empty}</p>;

  const active = rows.findIndex((row) => rowId(row) === activeId);
  const onSort = (title: string): void => {
    const isNumeric = columns.some((column) => column.title === title && column.numeric === true);
    setSort({ column: title, descending: sort.column === title ? !sort.descending : isNumeric });
  };
  const size = {
    "--table-height": `${GRID_HEADER_HEIGHT + (visibleRowsMax * rowHeight) + 1}px`,
    "--table-width": `${columns.reduce((sum, { widthPx }) => sum + (widthPx ?? FLEXIBLE_COLUMN_MIN_PX), 0)}px`,
  };
  return (
    <div className="part-table" style={size as CSSProperties}>
      <DataGrid
        {...{ label, rowHeight, sort, onSort }}
        columns={gridColumns}
        rowCount={rows.length}
        rowAt={(index) => rows[index]}
        isSelected={(row) => rowId(row) === selected}
        active={active < 0 ? null : active}
        onActive={(index) => setActiveId(rowId(rows[index] as R))}
        onOpen={(row) => onSelect?.(row)}
      />
    </div>
  );
}

function toGridColumn<R>({ title, value, render, widthPx, numeric = false }: Column<R>): GridColumn<R> {
  const width = widthPx === undefined ? "" : `${widthPx}px`;
  return { id: title, title, width, numeric, sortable: true, render: render ?? ((row) => value(row) ?? "–") };
}

function sortRows<R>(rows: readonly R[], columns: readonly Column<R>[], sort: GridSort): readonly R[] {
  const column = columns.find(({ title }) => title === sort.column);
  if (column === undefined) return rows;
  return rows.toSorted((first, second) => {
    const [a, b] = [column.value(first), column.value(second)];
    if (a === null || b === null) return Number(a === null) - Number(b === null);
    const order = typeof a === "number" && typeof b === "number" ? a - b : collator.compare(`${a}`, `${b}`);
    return sort.descending ? -order : order;
  });
}
