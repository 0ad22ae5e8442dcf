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
  /** The centre of the clients' box. */
  readonly client: Point;
}

const RADIUS_MAX = 70;
const RADIUS_MIN = 4;
/** Room for the timer ring and for the notes on a node's rim. */
const MARGIN: Point = { x: 9, y: 14 };
const ASPECT_MAX = 3.4;

export const CLIENT_BOX: Size = { width: 76, height: 36 };

export function layoutCluster(container: Size, count: number, hasClient = false): ClusterLayout {
  let layout = withRadius(container, count, RADIUS_MAX);
  while (layout.radius > RADIUS_MIN && !fits(layout, hasClient))
    layout = withRadius(container, count, layout.radius - 1);
  return layout;
}

function withRadius({ width, height }: Size, count: number, radius: number): ClusterLayout {
  const spanY = height - 2 * (radius + MARGIN.y);
  const spanX = Math.min(width - 2 * (radius + MARGIN.x), ASPECT_MAX * Math.max(spanY, radius));
  const [left, top] = [(width - spanX) / 2, radius + MARGIN.y];
  if (count <= 2) {
    const points = (count === 1 ? [width / 2] : [left, left + spanX]).map((x) => ({ x, y: top }));
    return { width, height, points, radius, client: { x: width / 2, y: height - 30 } };
  }
  const unit = Array.from({ length: count }, (_, i) => onEllipse({ x: 0, y: 0 }, { x: 1, y: 1 }, i, count));
  const [right, bottom] = [Math.max(...unit.map(({ x }) => x)), Math.max(...unit.map(({ y }) => y))];
  const place = ({ x, y }: Point): Point => ({
    x: Math.round(left + (spanX * (x + right)) / (2 * right)),
    y: Math.round(top + (spanY * (y + 1)) / (bottom + 1)),
  });
  return { width, height, points: unit.map(place), radius, client: place({ x: 0, y: 0 }) };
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
const CHARACTER_WIDTH = 6.7;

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
  { points, radius, client, width: containerWidth }: ClusterLayout,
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
  for (const rank of [0, 1])
    for (const [node, { x, y }] of points.entries()) {
      const note = notes[node]?.[rank];
      if (note === undefined) continue;
      const side = y > client.y + radius === (rank === 0) ? 1 : -1;
      const fitting = [note.text, note.short]
        .map((text): PlacedNote<Note> => {
          const width = CHARACTER_WIDTH * text.length + 14;
          const left = Math.max(1, Math.min(x - width / 2, containerWidth - width - 1));
          return {
            key: `${node} ${rank}`,
            note,
            text,
            width,
            at: { x: left, y: y + side * (radius + 3) - NOTE_HEIGHT / 2 },
          };
        })
        .find((one) => one.width <= 3.6 * radius && isFree(one));
      if (fitting !== undefined) placed.push(fitting);
    }
  return placed;
}

/** From rim to rim. A link between opposite nodes curves around the centre, where it would cross the others. */
export function linkPath({ points, radius }: ClusterLayout, from: number, to: number): Path {
  const isOpposite = points.length > 2 && 2 * Math.abs(from - to) === points.length;
  const bend = isOpposite ? Math.sign(to - from) * 0.75 * radius : 0;
  return betweenRims({ from: points[from] as Point, to: points[to] as Point, bend }, radius + 3);
}

const AGENT_RADIUS_MAX = 22;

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
