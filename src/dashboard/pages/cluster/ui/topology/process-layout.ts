/**
 * Where the processes stand inside a node's box: as a supervision tree with names if that fits, else as a list of names,
 * else as bare shapes. Those that have no place are counted.
 *
 * Invariants: no two cells overlap, none is smaller than a pointer's target, and drawn + counted = all.
 */
import type { StageNode, StageProcess } from "#worker/assigns/views.ts";
import type { Point } from "../../../../parts/picture/geometry.ts";
import type { Size } from "./layout.ts";
import type { ProcessPlace } from "./neighbourhood.ts";

export interface ProcessCell extends ProcessPlace {
  readonly process: StageProcess;
}

export interface ProcessLayout {
  readonly style: "tree" | "list" | "shapes";
  /** Row by row. `at` is the centre of a cell, from the top left corner of the node's box. */
  readonly cells: readonly ProcessCell[];
  readonly cell: Size;
  /** The processes that are not drawn, and the place of their number. */
  readonly more: { readonly count: number; readonly at: Point } | null;
}

export const HEADER_HEIGHT = 26;
const PADDING = 4;
/** WCAG 2.5.8. */
const TARGET = 24;
const NAMED_WIDTH_MIN = 108;
const TREE_CELL_MIN: Size = { width: 52, height: 62 };
const TREE_CELL_MAX: Size = { width: 150, height: 104 };
const NOTHING: ProcessLayout = { style: "shapes", cells: [], cell: { width: 0, height: 0 }, more: null };

export function hasRoomForProcesses({ width, height }: Size): boolean {
  return height >= HEADER_HEIGHT + TARGET + PADDING && width >= 3 * TARGET + 2 * PADDING;
}

/** The selected process is drawn wherever it stands in the node's list. */
export function layoutProcesses(
  { processes, processCount }: Pick<StageNode, "processes" | "processCount">,
  box: Size,
  selected: string | null,
): ProcessLayout {
  if (processes.length === 0 || !hasRoomForProcesses(box)) return NOTHING;
  const room = { width: box.width - 2 * PADDING, height: box.height - HEADER_HEIGHT - PADDING };
  const total = Math.max(processCount, processes.length);
  const tree = total === processes.length ? asTree(processes, room) : undefined;
  if (tree !== undefined) return tree;

  const wanted = processes.length + Number(total > processes.length);
  const rowsMax = Math.floor(room.height / TARGET);
  const isList = rowsMax * Math.floor(room.width / NAMED_WIDTH_MIN) >= wanted;
  const columns = isList ? Math.ceil(wanted / rowsMax) : Math.floor(room.width / TARGET);
  const capacity = rowsMax * columns;
  const drawn = processes.slice(0, total > Math.min(capacity, processes.length) ? capacity - 1 : capacity);
  const chosen = processes.find(({ pid }) => pid === selected);
  if (chosen !== undefined && !drawn.includes(chosen)) drawn.splice(-1, 1, chosen);
  const rows = Math.ceil(Math.min(wanted, capacity) / columns);
  const cell = { width: Math.min(220, room.width / columns), height: Math.min(32, room.height / rows) };
  const placeOf = (index: number): Pick<ProcessCell, "at" | "row"> => {
    const row = Math.floor(index / columns);
    const x = PADDING + ((index % columns) + 0.5) * cell.width;
    return { row, at: { x, y: HEADER_HEIGHT + (row + 0.5) * cell.height } };
  };
  return {
    style: isList ? "list" : "shapes",
    cells: drawn.map((process, index) => ({ process, pid: process.pid, ...placeOf(index) })),
    cell,
    more: total > drawn.length ? { count: total - drawn.length, at: placeOf(drawn.length).at } : null,
  };
}

/** Leaves side by side, and each supervisor above the middle of its children. Unsupervised processes stand alone at the top. */
function asTree(processes: readonly StageProcess[], room: Size): ProcessLayout | undefined {
  const pids = new Set(processes.map(({ pid }) => pid));
  const spots: { process: StageProcess; column: number; row: number }[] = [];
  let columns = 0;
  const place = (process: StageProcess, row: number): number => {
    const below = processes
      .filter(({ supervisor }) => supervisor === process.pid)
      .map((child) => place(child, row + 1));
    const column = below.length === 0 ? columns++ : (Math.min(...below) + Math.max(...below)) / 2;
    spots.push({ process, column, row });
    return column;
  };
  for (const process of processes) if (!pids.has(process.supervisor ?? "")) place(process, 0);
  const rows = 1 + Math.max(...spots.map(({ row }) => row));
  const cell = {
    width: Math.min(TREE_CELL_MAX.width, room.width / columns),
    height: Math.min(TREE_CELL_MAX.height, room.height / rows),
  };
  if (cell.width < TREE_CELL_MIN.width || cell.height < TREE_CELL_MIN.height) return undefined;
  const left = PADDING + (room.width - columns * cell.width) / 2;
  const top = HEADER_HEIGHT + (room.height - rows * cell.height) / 2;
  const cells = spots
    .toSorted((a, b) => a.row - b.row || a.column - b.column)
    .map(({ process, column, row }) => ({
      process,
      pid: process.pid,
      row,
      at: { x: left + (column + 0.5) * cell.width, y: top + (row + 0.5) * cell.height },
    }));
  return { style: "tree", cells, cell, more: null };
}
