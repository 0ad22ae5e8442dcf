/**
 * Where the nodes of the ring picture stand, and the agents within a node.
 *
 * Invariant: every node lies inside the container, and no two overlap.
 */
import { betweenRims, onEllipse, type Path, type Point, pointOn } from "../geometry.ts";
import type { Sides } from "./cuts.ts";
import { measureNote, NOTE_HEIGHT, type PlacedNote } from "./notes.tsx";
import type { Note } from "./wording.ts";

interface Size {
  readonly width: number;
  readonly height: number;
}

export interface RingLayout extends Size {
  /** Centres, in node order. */
  readonly points: readonly Point[];
  readonly radius: number;
  readonly centre: Point;
  /** Whether the nodes stand evenly on a ring, in their order. */
  readonly isRegular: boolean;
}

const RADIUS_MAX = 70;
const RADIUS_MIN = 4;
/** Room for the timer ring and for the notes on a node's rim. */
const MARGIN: Point = { x: 9, y: 14 };
const ASPECT_MAX = 3.4;
const CENTRE_RADIUS = 18;

export function layoutRing(container: Size, sides: Sides): RingLayout {
  let layout = withRadius(container, sides, RADIUS_MAX);
  while (layout.radius > RADIUS_MIN && !fits(layout))
    layout = withRadius(container, sides, layout.radius - 1);
  return layout;
}

/** By node, its place in a row in which each side is followed by a gap. */
function placesOf(sides: Sides, gap: number): readonly number[] {
  const order = sides.flat();
  return order.map((_, node) => order.indexOf(node) + gap * sides.findIndex((side) => side.includes(node)));
}

function withRadius({ width, height }: Size, sides: Sides, radius: number): RingLayout {
  const spanY = height - 2 * (radius + MARGIN.y);
  const spanX = Math.min(width - 2 * (radius + MARGIN.x), ASPECT_MAX * Math.max(spanY, radius));
  const [left, top] = [(width - spanX) / 2, radius + MARGIN.y];
  const [count, isRegular] = [sides.flat().length, sides.length === 1];
  if (count <= 2) {
    const points = (count === 1 ? [width / 2] : [left, left + spanX]).map((x) => ({ x, y: top }));
    return { width, height, points, radius, isRegular, centre: { x: width / 2, y: height - 30 } };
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
  return { width, height, points: unit.map(place), radius, isRegular, centre: place({ x: 0, y: 0 }) };
}

/** From 0 at the lowest of the values to 1 at the highest. */
function shareAmong(values: readonly number[]): (value: number) => number {
  const [low, high] = [Math.min(...values), Math.max(...values)];
  return (value) => (high - low < 1e-6 ? 0.5 : (value - low) / (high - low));
}

/** `share` is 0 at `from` and 1 at `to`. */
export function mixRings(from: RingLayout, to: RingLayout, share: number): RingLayout {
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

function fits({ points, radius, width, height }: RingLayout): boolean {
  return (
    2 * (radius + MARGIN.y) <= Math.min(width, height) &&
    points.every((a, i) => points.slice(i + 1).every((b) => apart(a, b) >= 2.5 * radius))
  );
}

/** A slight curve that keeps clear of the other nodes and of the centre. */
export function movePath({ points, radius, centre }: RingLayout, from: number, to: number): Path {
  const ends = { from: points[from] as Point, to: points[to] as Point };
  const others = points.filter((_, node) => node !== from && node !== to);
  const clearance = (bend: number): number => {
    const middle = pointOn({ ...ends, bend }, 0.5);
    return Math.min(
      apart(middle, centre) - CENTRE_RADIUS,
      ...others.map((one) => apart(middle, one) - radius),
    );
  };
  const most = 0.04 * apart(ends.from, ends.to);
  const [bend] = [most, -most, most / 3, -most / 3].sort((a, b) => clearance(b) - clearance(a));
  return betweenRims({ ...ends, bend }, radius + 2, radius + 5);
}

/** Up to two notes lie on a node's rim, the first on its outer side. One that would cover another is shortened or left out. */
export function placeRingNotes(
  { points, radius, centre, width: containerWidth }: RingLayout,
  notes: readonly (readonly Note[])[],
): readonly PlacedNote[] {
  const placed: PlacedNote[] = [];
  const isFree = ({ at, width }: PlacedNote): boolean =>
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
      const side = y > centre.y + radius === (rank === 0) ? 1 : -1;
      const fitting = [note.text, note.short]
        .map((text): PlacedNote => {
          const width = measureNote(text);
          const left = Math.max(1, Math.min(x - width / 2, containerWidth - width - 1));
          const at = { x: left, y: y + side * (radius + 3) - NOTE_HEIGHT / 2 };
          return { key: `${node} ${rank}`, tone: note.tone, text, width, at };
        })
        .find((one) => one.width <= 3.6 * radius && isFree(one));
      if (fitting !== undefined) placed.push(fitting);
    }
  return placed;
}

/** From rim to rim. A link between opposite nodes curves around the centre, where it would cross the others. */
export function linkPath({ points, radius, isRegular }: RingLayout, from: number, to: number): Path {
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
