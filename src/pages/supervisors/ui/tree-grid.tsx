/**
 * The tree grid: one tab stop, rows in flat form, only those in view drawn when there are many.
 *
 * The header is part of the grid and stays in place; the body has the height of all rows, so the scrollbar tells the
 * truth. The focused row is always drawn, so that scrolling never takes the keyboard away.
 */
import { type ReactNode, type RefObject, useCallback, useLayoutEffect, useRef, useState } from "react";
import type { ExitPreview, SupervisionAssigns } from "../../../host/assigns/views.ts";
import type { Action } from "../../../host/protocol.ts";
import { rowTarget } from "../../../web/picture/supervision/row-actions.ts";
import { windowOf } from "../../../web/widgets/virtual-rows.tsx";
import { COLUMN_HINTS, COLUMNS, TreeRow } from "./tree-row.tsx";
import { useTree } from "./use-tree.ts";
import type { VisibleRow } from "./visible-rows.ts";
import "./tree-grid.css";

export interface TreeGridProps {
  readonly assigns: SupervisionAssigns;
  readonly filter: string;
  readonly collapsed: ReadonlySet<string>;
  readonly setCollapsed: (collapsed: ReadonlySet<string>) => void;
  readonly selection: string | null;
  readonly select: (target: string | null) => void;
  readonly act: (action: Action) => void;
  /** Two lines per row. */
  readonly isNarrow: boolean;
  readonly empty: ReactNode;
  readonly playing: boolean;
  readonly drawTimeUs: () => number;
  /** The predicted effect of an exit, shown in the rows; null when no preview is requested. */
  readonly preview: ExitPreview | null;
  /** Called when the user moves to a row by keyboard or click. */
  readonly onMove: (id: string) => void;
  /** The pointer rests on a row, or on none. */
}

/** Up to this many rows all are drawn: the browser's own search then finds every name. */
const DRAWN_MAX = 200;
const OVERSCAN = 10;
const ROW_PX = 28;
const ROW_NARROW_PX = 48;
const HEADER_PX = 28;

export function TreeGrid(props: TreeGridProps) {
  const { assigns, selection, isNarrow, act } = props;
  const grid = useRef<HTMLDivElement>(null);
  const { viewport, look } = useViewport(grid);
  const rowPx = isNarrow ? ROW_NARROW_PX : ROW_PX;
  const headPx = isNarrow ? 0 : HEADER_PX;
  const reveal = (index: number) => scrollTo(grid.current, index * rowPx, rowPx, headPx);
  const tree = useTree({ ...props, reveal, grid });
  const { rows, focused } = tree;

  const orphans = new Set(assigns.orphans);
  const drawn = drawnIndices(
    rows,
    focused,
    windowOf(viewport, { count: rows.length, rowHeight: rowPx, overscan: OVERSCAN }),
  );
  return (
    <div
      ref={grid}
      role="treegrid"
      className="tree-grid"
      data-narrow={isNarrow}
      aria-label="Supervision tree"
      aria-rowcount={rows.length + 1}
      tabIndex={-1}
      onScroll={look}
      {...tree.handlers}
    >
      <Header />
      {/* biome-ignore lint/a11y/useSemanticElements: rows are placed one by one, which a table's rows cannot be. */}
      <div role="rowgroup" className="tree-body" style={{ height: rows.length * rowPx }}>
        {drawn.map((index) => {
          const visible = rows[index];
          const row = visible === undefined ? undefined : assigns.rows[visible.id];
          if (visible === undefined || row === undefined) return null;
          return (
            <TreeRow
              key={visible.id}
              row={row}
              index={index}
              top={index * rowPx}
              level={visible.level}
              setSize={visible.setSize}
              posInSet={visible.posInSet}
              expanded={visible.expanded}
              guides={visible.guides}
              selected={selection !== null && rowTarget(row) === selection}
              orphan={orphans.has(row.id) || (row.pid !== null && orphans.has(row.pid))}
              tabbable={focused === visible.id}
              mark={props.preview?.marks[row.id] ?? null}
              playing={props.playing}
              drawTimeUs={props.drawTimeUs}
              onAct={act}
            />
          );
        })}
      </div>
      {rows.length === 0 ? props.empty : null}
    </div>
  );
}

/** Tracks the visible part of the rows. Call `look` after scrolling. */
function useViewport(grid: RefObject<HTMLDivElement | null>) {
  const [viewport, setViewport] = useState({ top: 0, height: 600 });
  const look = useCallback(() => {
    const element = grid.current;
    if (element === null) return;
    setViewport({ top: element.scrollTop, height: element.clientHeight || 600 });
  }, [grid]);
  useLayoutEffect(() => {
    look();
    const observer = new ResizeObserver(look);
    if (grid.current !== null) observer.observe(grid.current);
    return () => observer.disconnect();
  }, [look, grid]);
  return { viewport, look };
}

function Header() {
  return (
    // biome-ignore lint/a11y/useSemanticElements: see the grid.
    // biome-ignore lint/a11y/useFocusableInteractive: the header row is read, not operated.
    <div role="row" className="tree-head" aria-rowindex={1}>
      {COLUMNS.map((title) => (
        // biome-ignore lint/a11y/useSemanticElements: see the grid.
        // biome-ignore lint/a11y/useFocusableInteractive: see the header row.
        <div
          key={title}
          role="columnheader"
          title={COLUMN_HINTS[title]}
          className={
            title === "Actions"
              ? "visually-hidden"
              : `tree-cell tree-head-${title.split(" ")[0]?.toLowerCase()}`
          }
        >
          {title}
        </div>
      ))}
    </div>
  );
}

/** All rows of a short tree, the window of a long one, and always the focused row; in ascending order. */
function drawnIndices(
  rows: readonly VisibleRow[],
  focused: string | null,
  window: { readonly from: number; readonly to: number },
): readonly number[] {
  const isShort = rows.length <= DRAWN_MAX;
  const from = isShort ? 0 : window.from;
  const to = isShort ? rows.length : window.to;
  const indices = Array.from({ length: to - from }, (_, i) => from + i);
  const at = focused === null ? -1 : rows.findIndex((row) => row.id === focused);
  if (at < 0 || (at >= from && at < to)) return indices;
  return at < from ? [at, ...indices] : [...indices, at];
}

/** Scrolls by as little as needed to show a row below the header. */
function scrollTo(element: HTMLElement | null, top: number, rowPx: number, headPx: number): void {
  if (element === null) return;
  const viewportPx = element.clientHeight - headPx;
  if (top < element.scrollTop) element.scrollTop = top;
  else if (top + rowPx > element.scrollTop + viewportPx) element.scrollTop = top + rowPx - viewportPx;
}
