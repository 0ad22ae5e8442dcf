/**
 * The geometry of the cluster picture, in which a node is one row: queue, batch, agents and name.
 * Requests enter at the left, and links leave at the right.
 *
 * Invariants
 * - Everything lies inside the container. No two rows overlap, and no two columns do.
 * - All rows have the same columns, which do not move when an agent does.
 */
import { shortened } from "../../widgets/words.ts";
import { type Path, type Point, pointOn } from "../geometry.ts";
import { type Segment, segmentsCross } from "../segments.ts";
import type { AgentPlaces } from "./agents.tsx";
import type { Sides } from "./cuts.ts";
import { countNoteCharacters, measureNote, NOTE_HEIGHT, NOTE_PADDING, type PlacedNote } from "./notes.tsx";
import type { Note } from "./wording.ts";

interface Size {
  readonly width: number;
  readonly height: number;
}

export interface Column {
  readonly left: number;
  readonly right: number;
}

export interface RowContents {
  readonly hasRequests: boolean;
  readonly hasQueue: boolean;
  readonly agentsPerNode: number;
}

export interface RowLayout extends Size, Column {
  /** The middle of each row, in node order. */
  readonly ys: readonly number[];
  /** The middle and the height of each gap between the sides of a partition. */
  readonly borders: readonly { readonly y: number; readonly height: number }[];
  readonly rowHeight: number;
  /** What a row holds is at most this high, which leaves its rim to the notes. */
  readonly contentHeight: number;
  /** The clients are above the rows, and not beside them. */
  readonly isNarrow: boolean;
  /** The rows are too low for notes on their rims, so the notes have a column. */
  readonly isDense: boolean;
  readonly clients: Point & Size;
  readonly headY: number;
  readonly queue: Column;
  /** The batch, or the answers of a service without batches. */
  readonly work: Column;
  readonly agents: Column;
  readonly agentRadius: number;
  readonly notes: Column;
  /** A circle that is too small for the name has it on its left. */
  readonly node: { readonly x: number; readonly radius: number; readonly isNameInside: boolean };
  /** How far the longest link reaches beyond the rows. */
  readonly linksWidth: number;
}

const NARROW_PX = 580;
/** From one row to the next. A phone has little width for a column of notes, so it keeps them on the rims for longer. */
const PITCH = { dense: 60, denseOnPhone: 44, max: 124 } as const;
const PHONE_PX = 480;
/** The share of the height that the gaps of a partition take together. */
const BORDERS_SHARE = 0.115;
const CLIENTS = { wide: { width: 80, height: 84 }, narrow: { width: 66, height: 22 } } as const;
const RADIUS_MAX = { node: 25, agent: 28 } as const;
const NAME_INSIDE_RADIUS = 13;
const NAME_WIDTH = 28;
const TRUNK_X = 9;
/** The side of a waiting request's cell. */
const CELL = { min: 3, max: 15.5 } as const;
/** Of queue and batch together. */
const REQUESTS_WIDTH_MIN = 79;
/** The width of a row without requests, which still has room for two notes. */
const BARE_ROW_WIDTH = 230;

function clamp(value: number, low: number, high: number): number {
  return Math.round(Math.max(low, Math.min(high, value)));
}

export function layoutRows(size: Size, sides: Sides, contents: RowContents): RowLayout {
  const isNarrow = size.width < NARROW_PX;
  const stack = stackRows(size, sides, isNarrow && contents.hasRequests ? CLIENTS.narrow.height + 1 : 0);
  const middle = (Math.min(...stack.ys) + Math.max(...stack.ys)) / 2;
  const clients = isNarrow
    ? { x: 1, y: Math.max(1, stack.headY - 31), ...CLIENTS.narrow }
    : { x: 1, y: Math.round(middle - CLIENTS.wide.height / 2), ...CLIENTS.wide };
  const span = spanRows(size.width, isNarrow, contents);
  const { width, height } = size;
  return { width, height, isNarrow, clients, ...stack, ...span, ...divideRow(span, stack, contents) };
}

type Stack = Pick<RowLayout, "ys" | "borders" | "rowHeight" | "contentHeight" | "isDense" | "headY">;

/** `reserved` is the height above the column heads. */
function stackRows({ width, height }: Size, sides: Sides, reserved: number): Stack {
  const order = sides.flat();
  // A partition leaves the form as it is, so that only the rows' places change.
  const isDense =
    (height - reserved - 28) / order.length < (width < PHONE_PX ? PITCH.denseOnPhone : PITCH.dense);
  const headHeight = isDense ? clamp(height / order.length / 2, 17, 22) : 28;
  const room = height - reserved - headHeight - 1;
  const border = sides.length === 1 ? 0 : (BORDERS_SHARE * room) / (sides.length - 1);
  const pitch = Math.min(PITCH.max, (room - border * (sides.length - 1)) / order.length);
  const gap = isDense ? clamp(0.12 * pitch, 1, 6) : clamp(0.2 * pitch - 4, 5, 18);
  const used = pitch * order.length + border * (sides.length - 1);
  const top = reserved + headHeight + (room - used) / 2;
  const yOf = (node = 0): number =>
    top + pitch * (order.indexOf(node) + 0.5) + border * sides.findIndex((side) => side.includes(node));
  const rowHeight = Math.floor(pitch - gap);
  return {
    ys: order.map((_, node) => Math.round(2 * yOf(node)) / 2),
    borders: sides
      .slice(1)
      .map(([first]) => ({ y: Math.round(yOf(first) - (pitch + border) / 2), height: border + gap })),
    rowHeight,
    contentHeight: isDense ? Math.min(42, rowHeight - clamp(0.15 * rowHeight, 1, 6)) : rowHeight - 14,
    isDense,
    headY: Math.round(top + gap / 2 - headHeight + 7),
  };
}

type Span = Pick<RowLayout, "left" | "right" | "linksWidth">;

function spanRows(width: number, isNarrow: boolean, { hasRequests, agentsPerNode }: RowContents): Span {
  if (hasRequests) {
    const linksWidth = clamp(0.14 * width - 18, 30, 130);
    const left = isNarrow ? 22 : CLIENTS.wide.width + clamp(0.14 * width - 42, 40, 140);
    return { left, right: width - linksWidth - 6, linksWidth };
  }
  // Without requests the rows are short, and stand in the middle.
  const linksWidth = clamp(0.2 * width, 30, 150);
  const rowWidth = Math.min(width - linksWidth - 8, BARE_ROW_WIDTH + 2 * RADIUS_MAX.agent * agentsPerNode);
  const left = Math.round((width - rowWidth - linksWidth - 6) / 2);
  return { left, right: left + rowWidth, linksWidth };
}

/** The columns are taken from the right, and the queue gets what remains. */
function divideRow(
  { left, right }: Span,
  { contentHeight, isDense }: Stack,
  { hasRequests, hasQueue, agentsPerNode }: RowContents,
): Pick<RowLayout, "queue" | "work" | "agents" | "agentRadius" | "notes" | "node"> {
  const width = right - left;
  const padding = clamp(width / 36, 6, 16);
  const radiusUpTo = (most: number): number =>
    Math.min(most, contentHeight / 2, Math.max(15, width / (hasRequests ? 18 : 12)));
  const isNameInside = radiusUpTo(RADIUS_MAX.node) >= NAME_INSIDE_RADIUS || !isDense;
  const radius = radiusUpTo(isNameInside ? RADIUS_MAX.node : 7);
  const node = { x: Math.round(right - padding - Math.max(radius, 7)), radius, isNameInside };
  const notesRight = Math.round(node.x - radius - (isNameInside ? 0 : NAME_WIDTH) - padding / 2 - 2);
  const notes = { left: notesRight - (isDense ? clamp(0.16 * width, 64, 120) : 0), right: notesRight };
  const [agentRadius, start, end] = [radiusUpTo(RADIUS_MAX.agent), left + padding, notes.left - 3];
  // Where there is room, one more agent can arrive without making the others smaller.
  const [own, withGuest] = [2 * agentRadius * agentsPerNode, 2 * agentRadius * (agentsPerNode + 1)];
  const wanted = Math.max(44, own, Math.min(withGuest, 0.24 * width));
  const most = Math.min(0.44 * (end - start), end - start - REQUESTS_WIDTH_MIN);
  const agents = { left: hasRequests ? end - Math.round(Math.min(wanted, most)) : start, right: end };
  const workRight = agents.left - Math.round(padding / 2) - 3;
  const workWidth = clamp((hasQueue ? 0.37 : 0.5) * (workRight - start), 36, 120);
  const work = { left: workRight - workWidth, right: workRight };
  const queue = { left: start + padding, right: work.left - Math.max(10, padding + 6) };
  return { queue, work, agents, agentRadius, notes, node };
}

/** `share` is 0 at `from` and 1 at `to`. */
export function mixRows(from: RowLayout, to: RowLayout, share: number): RowLayout {
  return { ...to, ys: to.ys.map((y, node) => y + (1 - share) * ((from.ys[node] ?? y) - y)) };
}

export interface Grid {
  readonly lines: number;
  readonly side: number;
}

/**
 * The cells of a queue with so many places. Where they would be too small, a cell stands for `perCell` requests.
 * The lines follow the size only in low rows, so that the prerendered first screen needs few variants.
 */
export function fitQueue(
  { queue, contentHeight }: RowLayout,
  places: number,
): Grid & { readonly perCell: number } {
  const width = queue.right - queue.left;
  const lines = Math.min(
    Math.max(4, Math.floor(Math.sqrt(places / 3))),
    Math.max(2, Math.floor(contentHeight / 6)),
  );
  const perCell = Math.ceil(places / (lines * Math.floor(width / CELL.min)));
  const columns = Math.ceil(Math.ceil(places / perCell) / lines);
  return { lines, side: Math.min(CELL.max, contentHeight / lines, width / columns), perCell };
}

/** The number of lines in which `count` squares get largest in a box, and their side. Of equals, the fewest lines win. */
function fitSquares(count: number, { width, height }: Size, sideMax: number): Grid {
  const sideIn = (lines: number): number =>
    Math.min(sideMax, height / lines, width / Math.ceil(count / lines));
  let lines = 1;
  for (let more = 2; more <= count && height / more > sideIn(lines); more++)
    if (sideIn(more) > sideIn(lines)) lines = more;
  return { lines, side: sideIn(lines) };
}

/** The largest hexagons that fit into the agents' column, around y = 0. */
export function placeAgents({ agents, agentRadius, contentHeight }: RowLayout, count: number): AgentPlaces {
  const box = { width: agents.right - agents.left, height: contentHeight };
  const { lines, side } = fitSquares(count, box, 2 * agentRadius);
  const columns = Math.ceil(count / lines);
  const points = Array.from({ length: count }, (_, index) => ({
    x: (agents.left + agents.right) / 2 + ((index % columns) - (columns - 1) / 2) * side,
    y: (Math.floor(index / columns) - (lines - 1) / 2) * side,
  }));
  return { radius: side / 2, points };
}

/**
 * The notes of the row around y = 0, from the right. Those on the node begin above its name, and those on its requests above
 * its batch. One that does not fit is shortened or left out. A dense row has them in a column.
 */
export function placeRowNotes(
  layout: RowLayout,
  onNode: readonly Note[],
  onRequests: readonly Note[],
): readonly PlacedNote[] {
  const all = [...onNode, ...onRequests];
  if (layout.isDense) return stackNotes(layout, all);
  const y = -layout.rowHeight / 2 - NOTE_HEIGHT / 2 - 2;
  let right = Math.min(layout.right - 6, layout.node.x + measureNote("leader") / 2);
  return all.flatMap((note, rank) => {
    const rest = all.slice(rank + 1).reduce((sum, { short }) => sum + measureNote(short) + 4, 0);
    const room = right - layout.left - 6;
    const text = measureNote(note.text) + rest <= room ? note.text : note.short;
    const width = measureNote(text);
    if (width > room) return [];
    const aboveWork = Math.max(layout.work.right, layout.left + 6 + width + rest);
    right = (rank < onNode.length ? right : Math.min(right, aboveWork)) - width - 4;
    return { key: String(rank), text, tone: note.tone, width, at: { x: right + 4, y } };
  });
}

/** As many as the row is high, of which trouble comes first. */
function stackNotes({ notes: column, rowHeight }: RowLayout, notes: readonly Note[]): readonly PlacedNote[] {
  const room = column.right - column.left;
  const length = countNoteCharacters(room);
  const isTrouble = ({ tone }: Note): boolean => tone === "bad" || tone === "warning";
  // A value that is cut short would tell nothing.
  const shown = notes
    .filter(({ tone, short }) => tone !== "vote" || short.length <= length)
    .sort((a, b) => Number(isTrouble(b)) - Number(isTrouble(a)))
    .slice(0, Math.max(1, Math.floor(rowHeight / NOTE_HEIGHT)));
  return shown.map((note, rank) => {
    const text = note.text.length <= length ? note.text : shortened(note.short, length);
    const [width, y] = [measureNote(text) - NOTE_PADDING, (rank - shown.length / 2) * NOTE_HEIGHT];
    return { key: String(rank), text, tone: note.tone, width, at: { x: column.right - width, y } };
  });
}

/** An arc at the right of the rows. It reaches further out the more rows it spans, so that no two links coincide. */
export function routeLink({ ys, right, linksWidth }: RowLayout, from: number, to: number): Path {
  const [fromY = 0, toY = 0] = [ys[from], ys[to]];
  const span = Math.max(Math.max(...ys) - Math.min(...ys), 2 * linksWidth);
  // A cubic curve goes three quarters of the way to its control points.
  const reach = Math.floor((linksWidth / 0.75) * (Math.abs(toY - fromY) / span) ** 0.7);
  return { from: { x: right, y: fromY }, to: { x: right, y: toY }, reach: [reach, reach] };
}

/**
 * From the clients to the left end of a row. `width` is that of the line, and the lines leave side by side.
 * In a narrow picture they branch off a trunk that runs down from the clients.
 */
export function routeRequests({ ys, left, clients, isNarrow }: RowLayout, node: number, width: number): Path {
  const to = { x: left, y: ys[node] ?? 0 };
  if (isNarrow) return { from: { x: TRUNK_X, y: to.y - 18 }, to, reach: [0, TRUNK_X - left] };
  const place = ys.filter((y) => y < to.y).length - (ys.length - 1) / 2;
  const y = clients.y + clients.height / 2 + place * Math.min(width, 56 / ys.length);
  const from = { x: clients.x + clients.width, y: Math.round(2 * y) / 2 };
  const reach = Math.round(0.6 * (left - from.x));
  return { from, to, reach: [reach, -reach] };
}

/** A stroke along the rows must be this long, so that a slip cuts nothing. */
const STROKE_MIN = 40;
const ARC_PIECES = 24;

/** Whether a stroke cuts a link. One along the rows cuts all links that pass its height; any other cuts the arcs that it crosses. */
export function isLinkStruck(layout: RowLayout, stroke: Segment, from: number, to: number): boolean {
  const { a, b } = stroke;
  const path = routeLink(layout, from, to);
  const along = Math.min(layout.right, Math.max(a.x, b.x)) - Math.min(a.x, b.x);
  if (along >= STROKE_MIN && Math.abs(a.x - b.x) > 2 * Math.abs(a.y - b.y))
    return path.from.y < (a.y + b.y) / 2 !== path.to.y < (a.y + b.y) / 2;
  return Array.from({ length: ARC_PIECES }).some((_, piece) =>
    segmentsCross(stroke, {
      a: pointOn(path, piece / ARC_PIECES),
      b: pointOn(path, (piece + 1) / ARC_PIECES),
    }),
  );
}
