/**
 * Where the nodes of the cluster picture stand, and the agents within a node.
 *
 * Invariant: every node lies inside the room, and no two overlap.
 */
import { betweenRims, onEllipse, type Path, type Point } from "../geometry.ts";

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
const ASPECT_MAX = 2.5;

export function layoutCluster(room: Size, count: number): ClusterLayout {
  let layout = withRadius(room, count, RADIUS_MAX);
  while (layout.radius > RADIUS_MIN && !fits(layout)) layout = withRadius(room, count, layout.radius - 1);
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

function fits({ points, radius, client, width, height }: ClusterLayout): boolean {
  const apart = (a: Point, b: Point): number => Math.hypot(a.x - b.x, a.y - b.y);
  return (
    2 * (radius + MARGIN.y) <= Math.min(width, height) &&
    points.every(
      (a, i) =>
        apart(a, client) >= 1.9 * radius && points.slice(i + 1).every((b) => apart(a, b) >= 2.5 * radius),
    )
  );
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
