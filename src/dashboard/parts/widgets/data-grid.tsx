/**
 * A virtualized table with a sticky header: only visible rows are in the DOM, and the data may live in the worker. It
 * is a native table with grid keyboard handling, so that columns line up, the header scrolls sideways with them and
 * screen readers announce rows and columns.
 *
 * Invariants
 * - Focus stays on the table and aria-activedescendant names the active row, so rows can change without losing focus.
 * - The list scrolls by itself only after a key press, never because the data moved.
 * - Row indices count the whole list, not the window, so the scrollbar and aria-rowindex are accurate.
 */
import { observeElementRect, useVirtualizer, type Virtualizer } from "@tanstack/react-virtual";
import {
  type CSSProperties,
  type KeyboardEvent,
  memo,
  type ReactNode,
  type RefObject,
  useCallback,
  useEffect,
  useId,
  useLayoutEffect,
  useRef,
} from "react";
import "./data-grid.css";

export interface GridColumn<R> {
  readonly id: string;
  readonly title: string;
  /** CSS width; "" takes what is left. */
  readonly width: string;
  readonly numeric: boolean;
  readonly sortable: boolean;
  readonly render: (row: R) => ReactNode;
}

export interface GridSort {
  readonly column: string;
  readonly descending: boolean;
}

export interface DataGridProps<R> {
  readonly label: string;
  /** Stable between renders, or every row is drawn again. */
  readonly columns: readonly GridColumn<R>[];
  readonly rowCount: number;
  readonly rowHeight: number;
  /** The row at an index of the whole list; undefined while it has not arrived. */
  readonly rowAt: (index: number) => R | undefined;
  readonly isSelected: (row: R) => boolean;
  readonly active: number | null;
  readonly onActive: (index: number) => void;
  /** Enter, space or a click on a row. */
  readonly onOpen: (row: R, index: number) => void;
  readonly sort?: GridSort;
  readonly onSort?: (column: string) => void;
  /** Called when the range of visible rows (including overscan) changes. */
  readonly onWindow?: (from: number, count: number) => void;
  readonly onScrolled?: (top: number) => void;
  /** Keys the grid itself has no use for. */
  readonly onKey?: (event: KeyboardEvent<HTMLTableElement>) => void;
  /** Changing this scrolls back to the first row. */
  readonly topKey?: string;
}

export const GRID_HEADER_HEIGHT = 32;
/** Rows kept above and below those in sight. */
const OVERSCAN = 6;
/** The height that is assumed where there is no layout, as in a test or before the first render. */
const UNMEASURED_HEIGHT = 600;

type Rows = Virtualizer<HTMLDivElement, Element>;

export function DataGrid<R>(props: DataGridProps<R>) {
  const { rowCount, rowHeight, active, columns } = props;
  const id = useId();
  const scroller = useRef<HTMLDivElement>(null);
  const rows = useVirtualRows(props, scroller);
  const indexes = rows.getVirtualIndexes();
  const from = indexes[0] ?? 0;
  const to = from + indexes.length;
  const { onWindow } = props;
  useEffect(() => onWindow?.(from, to - from), [from, to, onWindow]);
  const activeRow = active !== null && active >= from && active < to ? `${id}-${active}` : undefined;
  const onKeyDown = useGridKeys(props, rows);
  const onPick = usePick(props);
  const style = { "--grid-row": `${rowHeight}px` } as CSSProperties;
  return (
    <div
      className="data-grid"
      ref={scroller}
      onScroll={(event) => props.onScrolled?.(event.currentTarget.scrollTop)}
      style={style}
    >
      <table
        // biome-ignore lint/a11y/noNoninteractiveElementToInteractiveRole: a table may be a grid (ARIA in HTML), and this one has the keys.
        role="grid"
        aria-label={props.label}
        aria-rowcount={rowCount + 1}
        aria-colcount={columns.length}
        aria-activedescendant={activeRow}
        tabIndex={0}
        onKeyDown={onKeyDown}
      >
        <colgroup>
          {columns.map((column) => (
            <col key={column.id} style={column.width === "" ? undefined : { width: column.width }} />
          ))}
        </colgroup>
        <GridHeader columns={columns} sort={props.sort} onSort={props.onSort} />
        <Spacer height={from * rowHeight} />
        <tbody>
          {indexes.map((index) => (
            <GridRow
              key={index}
              id={`${id}-${index}`}
              index={index}
              row={props.rowAt(index)}
              columns={columns}
              active={index === active}
              isSelected={props.isSelected}
              onPick={onPick}
            />
          ))}
        </tbody>
        <Spacer height={(rowCount - to) * rowHeight} />
      </table>
    </div>
  );
}

function Spacer({ height }: { readonly height: number }) {
  if (height <= 0) return null;
  return (
    <tbody aria-hidden="true">
      <tr className="data-grid-space" style={{ height }} />
    </tbody>
  );
}

/** One stable handler for all rows, so that a row does not re-render whenever the page does. */
function usePick<R>(props: DataGridProps<R>): (row: R, index: number) => void {
  const latest = useRef(props);
  useLayoutEffect(() => {
    latest.current = props;
  });
  return useCallback((row, index) => {
    latest.current.onActive(index);
    latest.current.onOpen(row, index);
  }, []);
}

function useVirtualRows<R>(
  { rowCount, rowHeight, topKey }: DataGridProps<R>,
  scroller: RefObject<HTMLDivElement | null>,
): Rows {
  const rows = useVirtualizer({
    count: rowCount,
    getScrollElement: () => scroller.current,
    estimateSize: () => rowHeight,
    overscan: OVERSCAN,
    paddingStart: GRID_HEADER_HEIGHT,
    scrollPaddingStart: GRID_HEADER_HEIGHT,
    initialRect: { width: 0, height: UNMEASURED_HEIGHT },
    observeElementRect: (instance, report) =>
      observeElementRect(instance, ({ width, height }) =>
        report({ width, height: height || UNMEASURED_HEIGHT }),
      ),
  });
  // biome-ignore lint/correctness/useExhaustiveDependencies: the virtualizer caches sizes, and does not notice a new row height.
  useLayoutEffect(() => rows.measure(), [rows, rowHeight]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the key is the reason to go to the top, not an input.
  useLayoutEffect(() => rows.scrollToOffset(0), [rows, topKey]);
  return rows;
}

function useGridKeys<R>(props: DataGridProps<R>, rows: Rows) {
  const { active, rowCount, rowHeight, rowAt, onActive, onOpen, onKey } = props;
  return (event: KeyboardEvent<HTMLTableElement>) => {
    if (event.target !== event.currentTarget || event.ctrlKey || event.metaKey || event.altKey) return;
    if (isRowKey(event.key)) {
      const page = Math.floor(((rows.scrollRect?.height ?? 0) - GRID_HEADER_HEIGHT) / rowHeight);
      const target = moveRow(active, event.key, { count: rowCount, page });
      event.preventDefault();
      event.stopPropagation();
      if (target === null) return;
      rows.scrollToIndex(target);
      onActive(target);
    } else if (event.key === "Enter" || event.key === " ") {
      const row = active === null ? undefined : rowAt(active);
      if (active === null || row === undefined) return;
      event.preventDefault();
      event.stopPropagation();
      onOpen(row, active);
    } else onKey?.(event);
  };
}

// The header of a grid: sortable columns are buttons, the sorted one says its direction with an arrow and aria-sort.

interface GridHeaderProps<R> {
  readonly columns: readonly GridColumn<R>[];
  readonly sort: GridSort | undefined;
  readonly onSort: ((column: string) => void) | undefined;
}

function GridHeader<R>({ columns, sort, onSort }: GridHeaderProps<R>) {
  return (
    <thead>
      <tr aria-rowindex={1}>
        {columns.map((column) => (
          <th
            key={column.id}
            scope="col"
            className={column.numeric ? "data-grid-number" : undefined}
            aria-sort={column.sortable ? sortWord(column.id, sort) : undefined}
          >
            {column.sortable ? (
              <button
                type="button"
                className="bare-button data-grid-sort"
                onClick={() => onSort?.(column.id)}
              >
                {column.title}
                <span className="data-grid-arrow" aria-hidden="true">
                  {arrow(column.id, sort)}
                </span>
              </button>
            ) : (
              column.title
            )}
          </th>
        ))}
      </tr>
    </thead>
  );
}

function sortWord(column: string, sort: GridSort | undefined): "ascending" | "descending" | "none" {
  if (sort?.column !== column) return "none";
  return sort.descending ? "descending" : "ascending";
}

function arrow(column: string, sort: GridSort | undefined): string {
  if (sort?.column !== column) return "";
  return sort.descending ? "↓" : "↑";
}

// One row of a grid. Drawn again only when its data or its place changes: scrolling costs the new rows only.

interface GridRowProps<R> {
  readonly id: string;
  readonly index: number;
  readonly row: R | undefined;
  readonly columns: readonly GridColumn<R>[];
  readonly active: boolean;
  readonly isSelected: (row: R) => boolean;
  readonly onPick: (row: R, index: number) => void;
}

function DrawnRow<R>({ id, index, row, columns, active, isSelected, onPick }: GridRowProps<R>): ReactNode {
  const selected = row !== undefined && isSelected(row);
  return (
    <tr
      id={id}
      aria-rowindex={index + 2}
      aria-selected={selected}
      data-active={active || undefined}
      data-odd={index % 2 === 1 || undefined}
      onClick={() => row !== undefined && onPick(row, index)}
    >
      {columns.map((column) => (
        <td key={column.id} className={column.numeric ? "data-grid-number" : undefined}>
          {row === undefined ? <span className="data-grid-pending">…</span> : column.render(row)}
        </td>
      ))}
    </tr>
  );
}

/** Two rows are drawn alike when their data, place and marks are the same; `onPick` never changes. */
function drawnAlike<R>(before: GridRowProps<R>, after: GridRowProps<R>): boolean {
  return (
    before.index === after.index &&
    before.row === after.row &&
    before.columns === after.columns &&
    before.active === after.active &&
    (before.row === undefined || before.isSelected(before.row)) ===
      (after.row === undefined || after.isSelected(after.row))
  );
}

const GridRow = memo(DrawnRow, drawnAlike) as typeof DrawnRow;

// Movement over the rows of a grid, as arithmetic: which row a key leads to.

const STEPS = {
  ArrowUp: "previous",
  ArrowDown: "next",
  PageUp: "page up",
  PageDown: "page down",
  Home: "first",
  End: "last",
} as const;

export type RowKey = keyof typeof STEPS;

function isRowKey(key: string): key is RowKey {
  return Object.hasOwn(STEPS, key);
}

/** The row a key leads to from `index` (null: none yet) in a list of `count` rows with `page` rows in sight. */
export function moveRow(
  index: number | null,
  key: RowKey,
  list: { readonly count: number; readonly page: number },
): number | null {
  const last = list.count - 1;
  if (last < 0) return null;
  if (index === null) return key === "End" ? last : 0;
  const page = Math.max(1, list.page - 1);
  const target = {
    ArrowUp: index - 1,
    ArrowDown: index + 1,
    PageUp: index - page,
    PageDown: index + page,
    Home: 0,
    End: last,
  }[key];
  return Math.min(last, Math.max(0, target));
}
