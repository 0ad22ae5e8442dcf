/** Where the two sides, the servers and their logs stand in the Raft picture. */

import type { Point } from "#dashboard/parts/picture/geometry.ts";
import type { Canvas } from "#dashboard/parts/picture/picture.tsx";
import { LOG_COLUMNS, type RaftData, type RaftServer } from "../view/raft-assigns.ts";
import { isAside } from "./raft-words.ts";

export const NODE_RADIUS = 14;
export const COLUMN_PITCH = 22;
/** Of a server with a line of text above its log and one below, and of one with only the first. */
const [ROW, TIGHT_ROW] = [52, 40];
/** Of the column of followers, in the wide layout. */
const FULL_ROWS_MAX = 4;
/** Of a side's title and of its verdict. */
const MARGIN = 28;
const STACK_GAP = 28;
const SIDE_WIDTH = 322;
/** Of the faults and the leaders over time. */
const HISTORY_HEIGHT = 68;

interface Area {
  readonly at: Point;
  readonly width: number;
  readonly height: number;
}

export interface Place {
  readonly node: Point;
  /** The left edge of its log. */
  readonly logX: number;
  /** The direction in which there is room for links: 1 is to the right. */
  readonly open: 1 | -1;
  /** There is room for only one line of text. */
  readonly isTight: boolean;
}

export interface RaftLayout {
  /** Undefined while all servers run, are connected and are members. */
  readonly apart: Area | undefined;
  readonly main: Area;
  readonly gap: Point;
  readonly places: ReadonlyMap<string, Place>;
  readonly historyY: number;
}

/** They depend on the number of servers alone, so the picture keeps its size throughout a run. */
export function sizesOf(servers: number): Readonly<Record<"wide" | "narrow", Omit<Canvas, "isNarrow">>> {
  const rows = Math.max(2, servers - 1);
  return {
    wide: {
      width: 720,
      height: 2 * MARGIN + rows * (rows > FULL_ROWS_MAX ? TIGHT_ROW : ROW) + HISTORY_HEIGHT,
    },
    narrow: { width: 360, height: 4 * MARGIN + servers * ROW + STACK_GAP + HISTORY_HEIGHT },
  };
}

export function layOut({ servers, leader }: RaftData, { width, height, isNarrow }: Canvas): RaftLayout {
  const historyY = height - HISTORY_HEIGHT;
  const whole = { at: { x: 1, y: 1 }, width: width - 2, height: historyY };
  const apart = servers.filter(isAside);
  const head = servers.find(({ name }) => name === leader) ?? servers.find(({ role }) => role === "leader");
  // Without a second side, the leader has the left half to itself.
  const first = apart.length > 0 || isNarrow ? apart : [head ?? servers[0] ?? []].flat();
  const second = servers.filter((server) => !first.includes(server));
  const [one, two] = isNarrow ? stacked(whole, first.length) : besideEachOther(whole);
  const places = new Map([...placesIn(one, first, isNarrow ? -1 : 1), ...placesIn(two, second, -1)]);
  const gap = isNarrow ? { x: width / 2, y: two.at.y - STACK_GAP / 2 } : { x: width / 2, y: 16 };
  return {
    apart: apart.length > 0 ? one : undefined,
    main: apart.length > 0 ? two : whole,
    gap,
    places,
    historyY,
  };
}

function stacked(whole: Area, rowsAbove: number): readonly [Area, Area] {
  if (rowsAbove === 0) return [whole, whole];
  const height = 2 * MARGIN + rowsAbove * ROW;
  const y = whole.at.y + height + STACK_GAP;
  return [
    { ...whole, height },
    { ...whole, at: { ...whole.at, y }, height: whole.at.y + whole.height - y },
  ];
}

function besideEachOther(whole: Area): readonly [Area, Area] {
  const side = { ...whole, width: SIDE_WIDTH };
  return [side, { ...side, at: { ...whole.at, x: whole.at.x + whole.width - SIDE_WIDTH } }];
}

/** A leader stands in the middle of its column, so that its links are short. */
function placesIn(
  area: Area,
  servers: readonly RaftServer[],
  open: Place["open"],
): readonly [string, Place][] {
  const leaders = servers.filter(({ role }) => role === "leader");
  const others = servers.filter(({ role }) => role !== "leader");
  const rows = others.toSpliced(Math.floor(others.length / 2), 0, ...leaders);
  const pitch = Math.min(1.4 * ROW, (area.height - 2 * MARGIN) / rows.length);
  const top = area.at.y + (area.height - pitch * (rows.length - 1)) / 2;
  const logWidth = LOG_COLUMNS * COLUMN_PITCH;
  const logX = open === 1 ? area.at.x + 10 : area.at.x + area.width - 10 - logWidth;
  const x = open === 1 ? logX + logWidth + 26 : logX - 26;
  const isTight = pitch < ROW;
  return rows.map(({ name }, row) => [name, { node: { x, y: top + row * pitch }, logX, open, isTight }]);
}
