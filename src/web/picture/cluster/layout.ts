/**
 * Where the nodes of the cluster picture stand, and the agents within a node.
 *
 * Invariant: every node lies inside the container, and no two overlap.
 */
import { betweenRims, onEllipse, type Path, type Point, pointOn } from "../geometry.ts";

interface Size {
  readonly width: number;
  readonly height: number;
}

export interface ClusterLayout extends Size {
  /** Centres, in node order. */
  readonly points: readonly Point[];
  readonly radius: number;
  /** The centre of the ring, where the clients' box is in a picture without lanes. */
  readonly client: Point;
  /** Whether the nodes stand evenly on a ring, in their order. */
  readonly isRegular: boolean;
  readonly lanes?: Lanes;
}

/** Each node has a row of its own, with its queue to the left of all nodes. */
export interface Lanes {
  /** Of the queues. */
  readonly left: number;
  readonly width: number;
  readonly batchLeft: number;
  readonly batchWidth: number;
  readonly ringLeft: number;
  /** The y of the gaps between the sides of a partition. */
  readonly borders: readonly number[];
  /** From one row to the next. */
  readonly pitch: number;
  /** The clients are above the queues. */
  readonly isNarrow: boolean;
}

/** The groups of nodes that no open link connects. A whole cluster is one. */
export type Sides = readonly (readonly number[])[];

const RADIUS_MAX = 70;
const RADIUS_MIN = 4;
/** Room for the timer ring and for the notes on a node's rim. */
const MARGIN: Point = { x: 9, y: 14 };
const ASPECT_MAX = 3.4;

export const CLIENT_BOX: Size = { width: 76, height: 36 };

function whole(count: number): Sides {
  return [Array.from({ length: count }, (_, node) => node)];
}

export function layoutCluster(
  container: Size,
  count: number,
  hasClient = false,
  sides = whole(count),
): ClusterLayout {
  let layout = withRadius(container, sides, RADIUS_MAX);
  while (layout.radius > RADIUS_MIN && !fits(layout, hasClient))
    layout = withRadius(container, sides, layout.radius - 1);
  return layout;
}

/** By node, its place in a row in which each side is followed by a gap. */
function placesOf(sides: Sides, gap: number): readonly number[] {
  const order = sides.flat();
  return order.map((_, node) => order.indexOf(node) + gap * sides.findIndex((side) => side.includes(node)));
}

function withRadius({ width, height }: Size, sides: Sides, radius: number): ClusterLayout {
  const spanY = height - 2 * (radius + MARGIN.y);
  const spanX = Math.min(width - 2 * (radius + MARGIN.x), ASPECT_MAX * Math.max(spanY, radius));
  const [left, top] = [(width - spanX) / 2, radius + MARGIN.y];
  const [count, isRegular] = [sides.flat().length, sides.length === 1];
  if (count <= 2) {
    const points = (count === 1 ? [width / 2] : [left, left + spanX]).map((x) => ({ x, y: top }));
    return { width, height, points, radius, isRegular, client: { x: width / 2, y: height - 30 } };
  }
  const gap = isRegular ? 0 : Math.max(1, count / 6);
  const turns = placesOf(sides, gap).map((place) => place / (count + gap * sides.length));
  // The ring is turned so that the nodes move as little as possible.
  const offset = turns.reduce((sum, turn, node) => sum + node / count - turn, 0) / count;
  const unit = turns.map((turn) => onEllipse({ x: 0, y: 0 }, { x: 1, y: 1 }, turn + offset, 1));
  const [shareX, shareY] = [shareAmong(unit.map(({ x }) => x)), shareAmong(unit.map(({ y }) => y))];
  const place = ({ x, y }: Point): Point => ({
    x: Math.round(left + spanX * shareX(x)),
    y: Math.round(top + spanY * shareY(y)),
  });
  return { width, height, points: unit.map(place), radius, isRegular, client: place({ x: 0, y: 0 }) };
}

/** From 0 at the lowest of the values to 1 at the highest. */
function shareAmong(values: readonly number[]): (value: number) => number {
  const [low, high] = [Math.min(...values), Math.max(...values)];
  return (value) => (high - low < 1e-6 ? 0.5 : (value - low) / (high - low));
}

const LANE_RADIUS_MAX = 62;
const NARROW_PX = 520;
/** In rows. */
const LANE_GAP = 1.6;

/** The nodes stand on an ellipse, to the left and the right in turn, so that a stroke can separate any two rows. */
export function layoutLanes({ width, height }: Size, sides: Sides): ClusterLayout {
  const isNarrow = width < NARROW_PX;
  const ringLeft = Math.round(isNarrow ? 0.36 * width : width - Math.max(240, Math.min(520, 0.46 * width)));
  const [rows, order] = [placesOf(sides, LANE_GAP), sides.flat()];
  const shareY = shareAmong(rows);
  const across = rows.map(
    (row, node) =>
      (order.indexOf(node) % 2 === 0 ? -1 : 1) * Math.sqrt(1 - 0.94 * (2 * shareY(row) - 1) ** 2),
  );
  const shareX = shareAmong(across);
  const left = isNarrow ? 12 : 132;
  const [batchWidth, gap] = isNarrow ? [36, 8] : [56, 24];
  const queueWidth = Math.min(300, ringLeft - left - batchWidth - 2 * gap);
  for (let radius = LANE_RADIUS_MAX; ; radius--) {
    const top = Math.max(radius + MARGIN.y, isNarrow ? 62 : 56);
    const [spanX, spanY] = [
      width - ringLeft - 2 * radius - MARGIN.x,
      height - top - Math.max(radius + MARGIN.y, 30),
    ];
    const points = rows.map((row, node) => ({
      x: Math.round(ringLeft + radius + spanX * shareX(across[node] as number)),
      y: Math.round(top + spanY * shareY(row)),
    }));
    const pitch = Math.round(rows.length === 1 ? height : spanY / Math.max(...rows));
    const isApart = points.every((a, i) => points.slice(i + 1).every((b) => apart(a, b) >= 2.3 * radius));
    if (radius > RADIUS_MIN && !(isApart && pitch >= radius + 4)) continue;
    const yOf = (node = 0): number => points[node]?.y ?? 0;
    const borders = sides.slice(1).map((side, at) => (yOf(side[0]) + yOf(sides[at]?.at(-1))) / 2);
    const lanes = {
      ringLeft,
      borders,
      left,
      width: queueWidth,
      batchLeft: left + queueWidth + gap,
      batchWidth,
      pitch,
      isNarrow,
    };
    const client = { x: Math.round((ringLeft + width) / 2), y: Math.round(top + spanY / 2) };
    return { width, height, points, radius, client, isRegular: false, lanes };
  }
}

/** `share` is 0 at `from` and 1 at `to`. */
export function layoutBetween(from: ClusterLayout, to: ClusterLayout, share: number): ClusterLayout {
  const mixed = (a: number, b: number): number => a + share * (b - a);
  const points = to.points.map(({ x, y }, node) => {
    const start = from.points[node] ?? { x, y };
    return { x: mixed(start.x, x), y: mixed(start.y, y) };
  });
  return { ...to, points, radius: mixed(from.radius, to.radius) };
}

function apart(a: Point, b: Point): number {
  return Math.hypot(a.x - b.x, a.y - b.y);
}

function fits({ points, radius, client, width, height }: ClusterLayout, hasClient: boolean): boolean {
  const fromClient = ({ x, y }: Point): number =>
    Math.hypot(
      Math.max(0, Math.abs(x - client.x) - CLIENT_BOX.width / 2),
      Math.max(0, Math.abs(y - client.y) - CLIENT_BOX.height / 2),
    );
  return (
    2 * (radius + MARGIN.y) <= Math.min(width, height) &&
    points.every((a, i) => points.slice(i + 1).every((b) => apart(a, b) >= 2.5 * radius)) &&
    (!hasClient || points.every((point) => fromClient(point) >= 1.4 * radius))
  );
}

/** A slight curve that keeps clear of the other nodes and of the centre. */
export function movePath({ points, radius, client }: ClusterLayout, from: number, to: number): Path {
  const ends = { from: points[from] as Point, to: points[to] as Point };
  const others = points.filter((_, node) => node !== from && node !== to);
  const clearance = (bend: number): number => {
    const middle = pointOn({ ...ends, bend }, 0.5);
    return Math.min(
      apart(middle, client) - CLIENT_BOX.height / 2,
      ...others.map((one) => apart(middle, one) - radius),
    );
  };
  const most = 0.04 * apart(ends.from, ends.to);
  const [bend] = [most, -most, most / 3, -most / 3].sort((a, b) => clearance(b) - clearance(a));
  return betweenRims({ ...ends, bend }, radius + 2, radius + 5);
}

export const NOTE_HEIGHT = 18;
const CHARACTER_WIDTH = 7.2;

interface PlacedNote<Note> {
  readonly key: string;
  readonly note: Note;
  readonly text: string;
  /** Its top left corner. */
  readonly at: Point;
  readonly width: number;
}

/** Up to two notes lie on a node's rim, the first on its outer side. One that would cover another is shortened or left out. */
export function layoutNotes<Note extends { readonly text: string; readonly short: string }>(
  { points, radius, client, lanes, width: containerWidth }: ClusterLayout,
  notes: readonly (readonly Note[])[],
): readonly PlacedNote<Note>[] {
  const placed: PlacedNote<Note>[] = [];
  const isFree = ({ at, width }: PlacedNote<Note>): boolean =>
    placed.every(
      (other) =>
        Math.abs(other.at.y - at.y) > NOTE_HEIGHT ||
        at.x > other.at.x + other.width ||
        other.at.x > at.x + width,
    );
  const isNarrow = lanes?.isNarrow === true;
  // Beside lanes, the nodes stand so close that a note could hide a neighbour's agents, or seem to be that neighbour's.
  const isNearOther = ({ at, width }: PlacedNote<Note>, own: number, distance: number): boolean =>
    lanes !== undefined &&
    points.some(({ x, y }, node) => {
      const nearest = { x: Math.max(at.x, Math.min(at.x + width, x)), y: at.y + NOTE_HEIGHT / 2 };
      return node !== own && apart(nearest, { x, y }) < distance;
    });
  const leftMin = lanes ? lanes.batchLeft + lanes.batchWidth + 4 : 1;
  for (const rank of [0, 1])
    for (const [node, { x, y }] of points.entries()) {
      const note = notes[node]?.[rank];
      if (note === undefined) continue;
      const outer = y > client.y + (isNarrow ? 0 : radius) === (rank === 0) ? 1 : -1;
      const placeOf = (side: number, text: string): PlacedNote<Note> => {
        const width = CHARACTER_WIDTH * text.length + 14;
        const left = Math.max(leftMin, Math.min(x - width / 2, containerWidth - width - 1));
        const rimY = y + side * (radius + 3);
        // A lane that passes under a note would seem to end at its node, so there the note moves inwards.
        const lane = lanes && points.find((one) => one.x > x && Math.abs(one.y - rimY) < NOTE_HEIGHT / 2);
        const clearY = lane ? lane.y - side * (NOTE_HEIGHT / 2 + 4) : rimY;
        const at = {
          x: left,
          y: (Math.abs(clearY - y) > 0.7 * radius + NOTE_HEIGHT / 2 ? clearY : rimY) - NOTE_HEIGHT / 2,
        };
        return { key: `${node} ${rank}`, note, text, width, at };
      };
      const isTooLong = isNarrow && placeOf(outer, note.text).width > 2.2 * radius;
      const texts = isTooLong ? [note.short] : [note.text, note.short];
      const free = (lanes === undefined ? [outer] : [outer, -outer])
        .flatMap((side) => texts.map((text) => placeOf(side, text)))
        .filter(
          (one) =>
            one.width <= (lanes === undefined ? 3.6 : 4.2) * radius &&
            isFree(one) &&
            !isNearOther(one, node, 0.85 * radius),
        );
      const fitting =
        free.find((one) => !isNarrow || !isNearOther(one, node, radius + NOTE_HEIGHT / 2)) ?? free[0];
      if (fitting !== undefined) placed.push(fitting);
    }
  return placed;
}

/** From rim to rim. A link between opposite nodes curves around the centre, where it would cross the others. */
export function linkPath({ points, radius, isRegular }: ClusterLayout, from: number, to: number): Path {
  const isOpposite = isRegular && points.length > 2 && 2 * Math.abs(from - to) === points.length;
  const bend = isOpposite ? Math.sign(to - from) * 0.75 * radius : 0;
  return betweenRims({ from: points[from] as Point, to: points[to] as Point, bend }, radius + 3);
}

const AGENT_RADIUS_MAX = 25;

/** The largest hexagons that fit above the node's name, relative to its centre. */
export function layoutAgents(
  nodeRadius: number,
  count: number,
): { readonly radius: number; readonly points: readonly Point[] } {
  const radiusWith = (rows: number): number =>
    Math.min(
      AGENT_RADIUS_MAX,
      ((rows === 1 ? 1.76 : 1.4) * nodeRadius) / (1.84 * Math.ceil(count / rows)),
      ((rows === 1 ? 0.8 : 1.14) * nodeRadius) / (2 * rows),
    );
  let rows = 1;
  for (let more = 2; more <= count; more++) if (radiusWith(more) > radiusWith(rows)) rows = more;
  const [radius, columns] = [radiusWith(rows), Math.ceil(count / rows)];
  const points = Array.from({ length: count }, (_, index) => {
    const row = Math.floor(index / columns);
    const inRow = Math.min(columns, count - row * columns);
    return {
      x: ((index % columns) - (inRow - 1) / 2) * 1.84 * radius,
      y: (row - (rows - 1) / 2) * 2 * radius - (rows === 1 ? 0.1 : 0.17) * nodeRadius,
    };
  });
  return { radius, points };
}
