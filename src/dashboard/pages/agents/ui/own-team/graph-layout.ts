/** Lays out a team's network with d3-force. The result depends only on the links, so it is the same after a rewind and in a link. */

import { forceCollide, forceLink, forceManyBody, forceSimulation, forceX, forceY } from "d3-force";
import { onEllipse, type Point } from "../../../../parts/picture/geometry.ts";
import { segmentsCross, turn } from "../../../../parts/picture/segments.ts";
import type { MapLink } from "../../view/own-team/assigns.ts";

const [LINK_LENGTH, TICKS, ANGLES] = [30, 150, 36];
const [STARTS, RESTARTS_UP_TO] = [12, 24];
/** A denser network has no shape that a layout could show. */
const MEAN_DEGREE_MAX = 16;

type Neighbours = readonly (readonly number[])[];

/** The number of links from one agent to each, with `count` for one that cannot be reached. */
function countHops(neighbours: Neighbours, start: number): readonly number[] {
  const hops = new Map([[start, 0]]);
  for (const [at, far] of hops)
    for (const next of neighbours[at] ?? []) if (!hops.has(next)) hops.set(next, far + 1);
  const farthest = Math.max(...hops.values());
  return neighbours.map((_, at) => hops.get(at) ?? farthest + 1);
}

/** First positions from the distances to four agents that are far apart. Forces alone would often leave a mesh or a chain twisted. */
function placeByPivots(neighbours: Neighbours): readonly Point[] {
  const pivots = [countHops(neighbours, 0)];
  for (let count = 0; count < 4; count++) {
    const known = count === 0 ? pivots : pivots.slice(1);
    const nearest = neighbours.map((_, at) => Math.min(...known.map((hops) => hops[at] ?? 0)));
    const from = count === 3 ? nearest.map((hops, at) => hops + (pivots[3]?.[at] ?? 0)) : nearest;
    pivots.push(countHops(neighbours, from.indexOf(Math.max(...from))));
  }
  const between = (first: number, at: number): number =>
    (LINK_LENGTH * ((pivots[first]?.[at] ?? 0) - (pivots[first + 1]?.[at] ?? 0))) / 2;
  // The offsets part agents that have the same distances.
  return neighbours.map((_, at) => ({
    x: between(1, at) + 3 * Math.sin(at),
    y: between(3, at) + 3 * Math.cos(at),
  }));
}

function applyForces(start: readonly Point[], links: readonly MapLink[]): readonly Point[] {
  const nodes = start.map((point) => ({ ...point }));
  forceSimulation(nodes)
    .force("links", forceLink(links.map(([source, target]) => ({ source, target }))).distance(LINK_LENGTH))
    .force("repulsion", forceManyBody().strength(-90))
    .force("collision", forceCollide(0.6 * LINK_LENGTH))
    // A weak pull keeps the parts of a disconnected network together.
    .force("x", forceX().strength(0.02))
    .force("y", forceY().strength(0.04))
    .alphaDecay(1 - 0.001 ** (1 / TICKS))
    .stop()
    .tick(TICKS);
  return nodes;
}

/** Counts the crossings of links, and several times over each link that passes through an agent. */
function rateClutter(points: readonly Point[], links: readonly MapLink[]): number {
  const segments = links.map(([a, b]) => ({ a: points[a] as Point, b: points[b] as Point }));
  const distance = (a: Point, b: Point): number => Math.hypot(a.x - b.x, a.y - b.y);
  let cost = 0;
  for (const one of segments) {
    const { a, b } = one;
    const isApart = (point: Point): boolean => point !== a && point !== b;
    const isOnLink = (point: Point): boolean =>
      Math.max(distance(a, point), distance(b, point)) < distance(a, b) &&
      Math.abs(turn(a, b, point)) < 0.3 * LINK_LENGTH * distance(a, b);
    cost += segments.filter(
      (other) => isApart(other.a) && isApart(other.b) && segmentsCross(one, other),
    ).length;
    cost += 6 * points.filter((point) => isApart(point) && isOnLink(point)).length;
  }
  return cost;
}

/** Turns a drawing so that it fits a wide box best. */
function turnToFit(points: readonly Point[]): readonly Point[] {
  const spanOf = (values: readonly number[]): number => Math.max(...values) - Math.min(...values);
  const turns = Array.from({ length: ANGLES }, (_, step) => {
    const [cos, sin] = [Math.cos((Math.PI * step) / ANGLES), Math.sin((Math.PI * step) / ANGLES)];
    const turned = points.map(({ x, y }) => ({ x: x * cos - y * sin, y: x * sin + y * cos }));
    return { turned, cost: spanOf(turned.map(({ x }) => x)) + 2 * spanOf(turned.map(({ y }) => y)) };
  });
  return turns.reduce((best, one) => (one.cost < best.cost ? one : best)).turned;
}

/** A position for each of `count` agents, in any unit. A grid of `columns` is drawn as one, and a ring or a dense network as a circle. */
export function layOutGraph(
  count: number,
  links: readonly MapLink[],
  columns: number | null,
): readonly Point[] {
  const neighbours = Array.from({ length: count }, (): number[] => []);
  if (columns !== null) return neighbours.map((_, at) => ({ x: at % columns, y: Math.floor(at / columns) }));
  for (const [a, b] of links) {
    neighbours[a]?.push(b);
    neighbours[b]?.push(a);
  }
  const isRing = links.every(([a, b]) => b - a === 1 || b - a === count - 1);
  const isDense = 2 * links.length >= count * Math.min(MEAN_DEGREE_MAX, 0.6 * count);
  if (isRing || isDense)
    return neighbours.map((_, at) => onEllipse({ x: 0, y: 0 }, { x: 1, y: 1 }, at, count));
  const starts = [placeByPivots(neighbours)];
  // Forces find only a local optimum, so a small network is laid out from several starts.
  for (let seed = 1; count <= RESTARTS_UP_TO && seed < STARTS; seed++)
    starts.push(
      neighbours.map((_, at) => ({
        x: 2 * LINK_LENGTH * Math.sin(seed * (at + 1) ** 2),
        y: 2 * LINK_LENGTH * Math.cos(seed * (at + 2) ** 2),
      })),
    );
  const layouts = starts.map((start) => applyForces(start, links));
  const costs = layouts.length === 1 ? [0] : layouts.map((points) => rateClutter(points, links));
  return turnToFit(layouts[costs.indexOf(Math.min(...costs))] ?? []);
}
