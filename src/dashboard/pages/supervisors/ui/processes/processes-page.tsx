/**
 * The processes of all nodes as one table: sorted and filtered in the worker, of which only a window crosses to the
 * page. A hundred thousand processes scroll like a hundred.
 *
 * Keys in the table: arrows, page keys, Home and End move; Enter selects; K kills and P suspends or resumes the
 * process under the keyboard.
 */
import { type KeyboardEvent, useCallback, useEffect, useId, useRef, useState } from "react";
import type { ProcessesAssigns, ProcessRow } from "#worker/assigns/views.ts";
import type { PageProps } from "../../../../page.ts";
import { useWidth } from "../../../../parts/charts/use-width.ts";
import { Button } from "../../../../parts/widgets/button.tsx";
import { DataGrid } from "../../../../parts/widgets/data-grid.tsx";
import { EmptyState } from "../../../../parts/widgets/empty-state.tsx";
import { FilterBox } from "../../../../parts/widgets/filter-box.tsx";
import { formatCount } from "../../../../parts/widgets/format.ts";
import { counted } from "../../../../parts/widgets/words.ts";
import {
  COLUMN_TITLE,
  isDescendingFirst,
  isProcessColumn,
  NARROW_COLUMNS,
  TIGHT_COLUMNS,
  WIDE_COLUMNS,
} from "./process-columns.tsx";
import { followProcess, type ProcessCursor, rowAt, rowUnder } from "./process-cursor.ts";
import "./processes.css";

const NARROW_PX = 760;
/** Below this width, the full set of columns leaves no room for the name. Keep in sync with processes.css. */
const TIGHT_PX = 1_180;
const ROW_PX = 28;
const ROW_NARROW_PX = 44;

export function PageComponent(props: PageProps<"processes">) {
  const { assigns, params, selection } = props;
  const { ref, width } = useWidth<HTMLElement>();
  const narrow = width > 0 && width < NARROW_PX;
  const [moved, setCursor] = useState<ProcessCursor | null>(null);
  const cursor = followProcess(moved, assigns);
  // Store the resolved cursor, or a newly loaded row could refer to another process after the next reordering.
  if (cursor !== moved) setCursor(cursor);
  useFollowing(props, cursor?.pid ?? null);
  const focused = rowUnder(cursor, assigns);
  const onWindow = useWindowRequests(props);
  const actions = processActions(props, focused);
  const setSort = (sort: string, descending: boolean) =>
    props.setParams({ ...params, sort, descending, from: 0 });
  const onSort = (column: string) => {
    if (!isProcessColumn(column)) return;
    setSort(column, column === assigns.sort ? !assigns.descending : isDescendingFirst(column));
  };
  const filter = typeof params["filter"] === "string" ? params["filter"] : "";
  return (
    <section className="card page-card processes-page" aria-label="Processes" ref={ref}>
      <ProcessesToolbar
        assigns={assigns}
        filter={filter}
        narrow={narrow}
        onFilter={(text) => props.setParams({ ...params, filter: text, from: 0 })}
        onRegistered={(registered) => props.setParams({ ...params, registered, from: 0 })}
        onSort={setSort}
      />
      {assigns.matching === 0 ? (
        <NoProcesses filter={filter} onClear={() => props.setParams({ ...params, filter: "", from: 0 })} />
      ) : (
        <DataGrid
          label="Processes"
          columns={narrow ? NARROW_COLUMNS : width > 0 && width < TIGHT_PX ? TIGHT_COLUMNS : WIDE_COLUMNS}
          rowCount={assigns.matching}
          rowHeight={narrow ? ROW_NARROW_PX : ROW_PX}
          rowAt={(index) => rowAt(assigns, index)}
          isSelected={(row) => row.pid === selection}
          active={cursor?.index ?? null}
          onActive={(index) => setCursor({ pid: rowAt(assigns, index)?.pid ?? null, index })}
          onOpen={(row) => props.select(row.pid)}
          sort={{ column: assigns.sort, descending: assigns.descending }}
          onSort={onSort}
          onWindow={onWindow}
          onKey={(event) => focused !== undefined && runKey(event, actions)}
          topKey={`${assigns.sort} ${assigns.descending} ${filter}`}
        />
      )}
      <ProcessesFooter
        cursor={cursor}
        row={focused}
        isElsewhere={cursor !== null && assigns.followed?.pid === cursor.pid}
        matching={assigns.matching}
        actions={actions}
      />
    </section>
  );
}

function runKey(event: KeyboardEvent, actions: ProcessActions): void {
  const key = event.key.toLowerCase();
  if (key !== "k" && key !== "p") return;
  event.preventDefault();
  event.stopPropagation();
  if (key === "k") actions.kill();
  else actions.toggle();
}

function NoProcesses({ filter, onClear }: { readonly filter: string; readonly onClear: () => void }) {
  if (filter === "")
    return (
      <EmptyState
        title="No running processes"
        reason="Every node is down. Restart a node to start its supervision tree."
      />
    );
  return (
    <EmptyState
      title="No process matches"
      reason={`Nothing has “${filter}” in its name, pid, node or state.`}
      action={{ label: "Clear the filter", onPress: onClear }}
    />
  );
}

export interface ProcessActions {
  readonly kill: () => void;
  /** Suspends a process, or resumes one that is suspended. */
  readonly toggle: () => void;
}

function processActions(props: PageProps<"processes">, row: ProcessRow | undefined): ProcessActions {
  return {
    kill: () => {
      if (row !== undefined) props.act({ kind: "kill_process", target: row.pid, reason: "kill" });
    },
    toggle: () => {
      if (row === undefined) return;
      const kind = row.status === "suspended" ? "resume_process" : "suspend_process";
      props.act({ kind, target: row.pid });
    },
  };
}

/** Asks for rows at most once per animation frame, and only when the window asked for before no longer serves. */
function useWindowRequests(props: PageProps<"processes">): (from: number, count: number) => void {
  const latest = useRef(props);
  const pending = useRef(0);
  useEffect(() => {
    latest.current = props;
  });
  useEffect(() => () => cancelAnimationFrame(pending.current), []);
  return useCallback((from: number, count: number) => {
    cancelAnimationFrame(pending.current);
    pending.current = requestAnimationFrame(() => {
      const { params, setParams, assigns } = latest.current;
      const next = nextWindow({ from, count }, windowIn(params), assigns.matching);
      if (next !== null) setParams({ ...params, ...next });
    });
  }, []);
}

/** Tells the worker which process's row index to report. */
function useFollowing({ params, setParams }: PageProps<"processes">, pid: string | null): void {
  const follow = pid ?? "";
  useEffect(() => {
    if ((params["follow"] ?? "") !== follow) setParams({ ...params, follow });
  }, [params, setParams, follow]);
}

interface ProcessesToolbarProps {
  readonly assigns: ProcessesAssigns;
  readonly filter: string;
  readonly narrow: boolean;
  readonly onFilter: (text: string) => void;
  readonly onRegistered: (isWanted: boolean) => void;
  readonly onSort: (column: string, descending: boolean) => void;
}

/** Above the table: filter, how many processes there are and match, and on a narrow screen the sort order. */
function ProcessesToolbar({
  assigns,
  filter,
  narrow,
  onFilter,
  onRegistered,
  onSort,
}: ProcessesToolbarProps) {
  const { total, matching } = assigns;
  const count =
    matching === total
      ? counted(total, "process", "processes")
      : `${formatCount(matching)} of ${formatCount(total)} processes match`;
  return (
    <header className="control-row card-bar processes-toolbar">
      <FilterBox
        label="Filter processes"
        placeholder="name, pid, node or state"
        value={filter}
        result={count}
        onChange={onFilter}
      />
      {assigns.hasRegistry || assigns.registered ? (
        <Button
          pressed={assigns.registered === true}
          hint="Only the services and agents in the process registry"
          onPress={() => onRegistered(!assigns.registered)}
        >
          Registered names
        </Button>
      ) : null}
      {narrow ? <SortMenu assigns={assigns} onSort={onSort} /> : null}
      <p className="hint processes-count number">{count}</p>
    </header>
  );
}

function SortMenu({ assigns, onSort }: Pick<ProcessesToolbarProps, "assigns" | "onSort">) {
  const id = useId();
  return (
    <span className="processes-sort">
      <label htmlFor={id}>Sort by</label>
      <select
        id={id}
        value={assigns.sort}
        onChange={({ currentTarget: { value } }) => {
          if (isProcessColumn(value)) onSort(value, isDescendingFirst(value));
        }}
      >
        {Object.entries(COLUMN_TITLE).map(([column, title]) => (
          <option key={column} value={column}>
            {title.toLowerCase()}
          </option>
        ))}
      </select>
    </span>
  );
}

// The table's footer: the process under the keyboard cursor and its actions, for keyboard and pointer.

interface ProcessesFooterProps {
  readonly cursor: ProcessCursor | null;
  readonly row: ProcessRow | undefined;
  /** The cursor's process is in the table, but not among the loaded rows. */
  readonly isElsewhere: boolean;
  readonly matching: number;
  readonly actions: ProcessActions;
}

function ProcessesFooter(props: ProcessesFooterProps) {
  const { cursor, row, isElsewhere, matching, actions } = props;
  return (
    <footer className="control-row card-footer">
      <p className="processes-focus">
        {cursor === null || row === undefined ? (
          focusHint(cursor, isElsewhere, matching)
        ) : (
          <>
            <strong>{row.label}</strong> <span className="data">{row.pid}</span>
            <span className="processes-place">{placeText(cursor, matching)}</span>
          </>
        )}
      </p>
      {row === undefined ? null : (
        <>
          <Button onPress={actions.toggle} shortcut="P">
            {row.status === "suspended" ? "Resume" : "Suspend"}
          </Button>
          <Button variant="danger" onPress={actions.kill} shortcut="K">
            Kill
          </Button>
        </>
      )}
    </footer>
  );
}

function placeText({ index }: ProcessCursor, matching: number): string {
  return `row ${formatCount(index + 1)} of ${formatCount(matching)}`;
}

function focusHint(cursor: ProcessCursor | null, isElsewhere: boolean, matching: number): string {
  if (cursor?.pid && isElsewhere)
    return `${cursor.pid} is at ${placeText(cursor, matching)}; the arrow keys continue from there.`;
  if (cursor?.pid) return `${cursor.pid} is no longer listed: it exited or does not match the filter.`;
  if (cursor !== null) return `Loading ${placeText(cursor, matching)}…`;
  return "Click a row, or use the arrow keys, to inspect or act on a process.";
}

// The window of rows requested from the worker while the table scrolls. It overscans in steps, so most scrolling needs no
// request.
//
// Invariant: the window always covers the visible rows.

export interface RowWindow {
  readonly from: number;
  readonly count: number;
}

/** Rows asked for above and below the rows in view. */
const AHEAD = 40;
/** A new window is asked for when fewer than this many rows are left ahead. */
const LEFT_MIN = 15;
/** Windows start and end on multiples of this, so that small movements ask for the same window. */
const STEP = 10;
/** The worker sends no more rows at once than this. */
const COUNT_MAX = 200;

/** The window to ask for now; null while the one asked for before still serves. */
export function nextWindow(visible: RowWindow, asked: RowWindow | null, matching: number): RowWindow | null {
  const low = Math.max(0, visible.from - LEFT_MIN);
  const high = Math.min(
    Math.max(matching, visible.from + visible.count),
    visible.from + visible.count + LEFT_MIN,
  );
  if (asked !== null && asked.from <= low && asked.from + asked.count >= high) return null;
  const from = Math.max(0, Math.floor((visible.from - AHEAD) / STEP) * STEP);
  const to = Math.ceil((visible.from + visible.count + AHEAD) / STEP) * STEP;
  if (to - from <= COUNT_MAX) return { from, count: to - from };
  const spare = Math.max(0, Math.floor((COUNT_MAX - visible.count) / 2));
  return { from: Math.max(0, visible.from - spare), count: COUNT_MAX };
}

/** The window in the parameters of the view, as far as it is one. */
export function windowIn(params: Readonly<Record<string, unknown>>): RowWindow | null {
  const { from, count } = params;
  return typeof from === "number" && typeof count === "number" ? { from, count } : null;
}
