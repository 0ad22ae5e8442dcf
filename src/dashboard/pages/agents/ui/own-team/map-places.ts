/** Where the agents of the Map stand on its canvas, and how large they are. */

import type { Path, Point } from "../../../../parts/picture/geometry.ts";
import type { MapSpace, OwnRow } from "../../view/own-team/assigns.ts";

interface Size {
  readonly width: number;
  readonly height: number;
}

export interface MapPlaces {
  /** By the id of a row. */
  readonly places: ReadonlyMap<string, Point>;
  readonly radius: number;
}

const [RADIUS_MIN, RADIUS_MAX] = [3, 20];
/** A network is stretched by at most this factor to fill its canvas. */
const STRETCH_MAX = 2;

const round = ({ x, y }: Point): Point => ({ x: Math.round(10 * x) / 10, y: Math.round(10 * y) / 10 });
const clampRadius = (radius: number): number =>
  Math.floor(Math.max(RADIUS_MIN, Math.min(RADIUS_MAX, radius)));

/**
 * Fits a network's layout to the canvas, turned if that is upright. The marks are as large as they can be without overlapping. They
 * leave room for links to pass, and more in a grid, where every agent is that close to a neighbour.
 */
export function fitGraph(
  agents: readonly string[],
  layout: readonly Point[],
  { width, height }: Size,
  isGrid = false,
): MapPlaces {
  const points = width < height ? layout.map(({ x, y }) => ({ x: -y, y: x })) : layout;
  const margin = clampRadius(0.4 * Math.sqrt((width * height) / (agents.length + 1))) + 5;
  const [xs, ys] = (["x", "y"] as const).map((axis) => {
    const [low, high] = [
      Math.min(...points.map((one) => one[axis])),
      Math.max(...points.map((one) => one[axis])),
    ];
    const room = (axis === "x" ? width : height) - 2 * margin;
    return { middle: (low + high) / 2, scale: room / Math.max(1e-6, high - low) };
  }) as [Record<"middle" | "scale", number>, Record<"middle" | "scale", number>];
  const [xScale, yScale] = [
    Math.min(xs.scale, STRETCH_MAX * ys.scale),
    Math.min(ys.scale, STRETCH_MAX * xs.scale),
  ];
  const placed = points.map(({ x, y }) =>
    round({ x: width / 2 + xScale * (x - xs.middle), y: height / 2 + yScale * (y - ys.middle) }),
  );
  let nearest = Infinity;
  for (const [at, a] of placed.entries())
    for (const b of placed.slice(0, at)) nearest = Math.min(nearest, Math.hypot(a.x - b.x, a.y - b.y));
  return {
    places: new Map(agents.map((agent, at) => [agent, placed[at] as Point])),
    radius: clampRadius(Math.min(margin - 5, (isGrid ? 0.34 : 0.44) * nearest)),
  };
}

/**
 * The way from one agent to another, which is bent where a straight one would pass behind a third agent and seem to end there. It is
 * the same curve in both directions, so that a message follows its link.
 */
export function routeAround(from: Point, to: Point, { places, radius }: MapPlaces): Path {
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  const length = Math.hypot(dx, dy) || 1;
  const [wanted, bendMax] = [1.25 * radius + 2, Math.min(0.4 * length, 4 * radius)];
  const near: (readonly [share: number, left: number])[] = [];
  for (const { x, y } of places.values()) {
    const share = ((x - from.x) * dx + (y - from.y) * dy) / length ** 2;
    const left = ((x - from.x) * dy - (y - from.y) * dx) / length;
    if (share > 0.01 && share < 0.99 && Math.abs(left) < bendMax + wanted) near.push([share, left]);
  }
  const clearanceOf = (bend: number): number =>
    Math.min(
      wanted,
      ...near.map(
        ([share, left]) =>
          Math.abs(left - 4 * bend * share * (1 - share)) /
          Math.hypot(1, (4 * bend * (1 - 2 * share)) / length),
      ),
    );
  const side = Math.sign(dx || dy);
  let best = { bend: 0, clearance: clearanceOf(0) };
  for (let size = radius / 4; size <= bendMax && best.clearance < wanted; size += radius / 4)
    for (const bend of [side * size, -side * size]) {
      const clearance = clearanceOf(bend);
      if (clearance > best.clearance + 0.01) best = { bend, clearance };
    }
  return { from, to, bend: best.bend };
}

export interface SpaceFrame {
  /** The rectangle that the space takes on the canvas. */
  readonly box: Point & Size;
  readonly locate: (x: number, y: number) => Point;
  /** The length of one unit of `x`. */
  readonly unit: number;
}

/** Both axes have the same scale unless the space is long and thin, and `y` goes up. */
export function frameSpace({ x, y, isBoard }: MapSpace, { width, height }: Size): SpaceFrame {
  const [extra, margin] = isBoard ? [1, 2] : [0, 8];
  const [across, up] = [x[1] - x[0] + extra || 1, y[1] - y[0] + extra || 1];
  const [xMax, yMax] = [(width - 2 * margin) / across, (height - 2 * margin) / up];
  const isThin = !isBoard && Math.max(across / up, up / across) > 5;
  const [unit, yUnit] = isThin ? [xMax, yMax] : [Math.min(xMax, yMax), Math.min(xMax, yMax)];
  const box = {
    x: (width - unit * across) / 2,
    y: (height - yUnit * up) / 2,
    width: unit * across,
    height: yUnit * up,
  };
  const locate = (atX: number, atY: number): Point =>
    round({
      x: box.x + unit * (atX - x[0] + extra / 2),
      y: box.y + box.height - yUnit * (atY - y[0] + extra / 2),
    });
  return { box, locate, unit };
}

/** Agents without a position stand in a column at the left. Those that share a position are moved apart a little, so that each shows. */
export function placeInSpace(
  rows: readonly OwnRow[],
  space: MapSpace,
  { box, locate, unit }: SpaceFrame,
): MapPlaces {
  const radius = clampRadius(
    space.isBoard
      ? 0.5 * unit
      : Math.min(rows.length > 12 ? 8 : 12, 0.15 * Math.sqrt((box.width * box.height) / rows.length) + 1.5),
  );
  const taken = new Map<string, number>();
  const places = rows.map(({ id, fields }): readonly [string, Point] => {
    const { x, y } = fields ?? {};
    const key = typeof x === "number" && typeof y === "number" ? `${x} ${y}` : "";
    const count = taken.get(key) ?? 0;
    taken.set(key, count + 1);
    if (key === "") {
      const perColumn = Math.max(1, Math.floor(box.height / (2.2 * radius)));
      const [column, row] = [Math.floor(count / perColumn), count % perColumn];
      return [
        id,
        round({
          x: Math.max(radius, box.x - radius * (2 + 2 * column)),
          y: box.y + radius * (1 + 2.2 * row),
        }),
      ];
    }
    const [centre, away] = [locate(x as number, y as number), radius * Math.min(1, 0.4 * Math.sqrt(count))];
    return [
      id,
      round({ x: centre.x + away * Math.cos(2.4 * count), y: centre.y + away * Math.sin(2.4 * count) }),
    ];
  });
  return { places: new Map(places), radius };
}
