/** Where the regions and the client stand. The default regions have places on a map; any others fill a grid. */

import type { Path, Point } from "#dashboard/parts/picture/geometry.ts";
import { pointOn } from "#dashboard/parts/picture/geometry.ts";
import { type Domain, domainsIn } from "./regions.ts";

export interface Rect extends Point {
  readonly width: number;
  readonly height: number;
}

/** `cells` are its nodes' centres, relative to the zone. */
export interface ZoneLayout {
  readonly zone: Domain;
  readonly box: Rect;
  readonly cells: readonly Point[];
}

export interface RegionLayout {
  readonly region: Domain;
  /** On the canvas. The zones are relative to it, and drawn at `scale`. */
  readonly box: Rect;
  readonly scale: number;
  readonly zones: readonly ZoneLayout[];
}

export interface MapLayout {
  readonly isGeographic: boolean;
  readonly regions: readonly RegionLayout[];
  readonly client: Rect;
}

const PLACES: ReadonlyMap<string, Point> = new Map([
  ["oregon", { x: 120, y: 84 }],
  ["ohio", { x: 480, y: 66 }],
  ["virginia", { x: 560, y: 240 }],
  ["ireland", { x: 850, y: 66 }],
]);
const CLIENT_PLACE: Point = { x: 870, y: 236 };
const PLACE_ROOM = { width: 300, height: 116 };
export const CLIENT = { width: 124, height: 62 };

const NODE_STEP = 46;
const NODES_PER_ROW = 5;
const PADDING = 8;
const HEADER = 30;

function around({ x, y }: Point, width: number, height: number): Rect {
  return { x: x - width / 2, y: y - height / 2, width, height };
}

function layOutRegion(region: Domain, centre: Point, room: Omit<Rect, "x" | "y">): RegionLayout {
  const domains = domainsIn(region.nodes, "zone");
  const rows = Math.ceil(Math.max(...domains.map(({ nodes }) => nodes.length)) / NODES_PER_ROW);
  const height = rows * NODE_STEP + 22;
  let right = PADDING;
  const zones = domains.map((zone): ZoneLayout => {
    const columns = Math.min(NODES_PER_ROW, zone.nodes.length);
    const width = Math.max(domains.length === 1 ? 136 : 66, columns * NODE_STEP + PADDING);
    const cells = zone.nodes.map((_, index) => ({
      x: width / 2 + ((index % columns) - (columns - 1) / 2) * NODE_STEP,
      y: 26 + Math.floor(index / columns) * NODE_STEP,
    }));
    const box = { x: right, y: HEADER, width, height };
    right += width + PADDING;
    return { zone, box, cells };
  });
  const bottom = HEADER + height + PADDING;
  const scale = Math.min(1, room.width / right, room.height / bottom);
  return { region, zones, scale, box: around(centre, right * scale, bottom * scale) };
}

export function layOutMap(regions: readonly Domain[], area: Rect, isNarrow: boolean): MapLayout {
  if (!isNarrow && regions.every(({ name }) => PLACES.has(name))) {
    const placed = regions.map((one) => layOutRegion(one, PLACES.get(one.name) as Point, PLACE_ROOM));
    return { isGeographic: true, regions: placed, client: around(CLIENT_PLACE, CLIENT.width, CLIENT.height) };
  }
  const count = regions.length + 1;
  const rows = isNarrow && count > 4 ? Math.ceil(Math.sqrt(count)) : 2;
  const columns = Math.ceil(count / rows);
  // The gaps hold the labels of the links.
  const gap = { x: isNarrow ? 64 : 100, y: rows > 2 ? 34 : 64 };
  const width = (area.width - (columns - 1) * gap.x * Math.min(1, 3 / columns)) / columns;
  const room = { width: Math.min(width, 380), height: (area.height - (rows - 1) * gap.y) / rows };
  const along = (index: number, of: number, length: number, size: number): number =>
    of === 1 ? length / 2 : size / 2 + (index * (length - size)) / (of - 1);
  const centreOf = (index: number): Point => ({
    x: area.x + along(index % columns, columns, area.width, room.width),
    y: area.y + along(Math.floor(index / columns), rows, area.height, room.height),
  });
  const clientScale = Math.min(1, room.width / CLIENT.width, room.height / CLIENT.height);
  return {
    isGeographic: false,
    regions: regions.map((region, index) => layOutRegion(region, centreOf(index + 1), room)),
    client: around(centreOf(0), CLIENT.width * clientScale, CLIENT.height * clientScale),
  };
}

/** From the edge of one box to the edge of the other. */
export function pathBetween(a: Rect, b: Rect, bend = 0): Path {
  const edge = (from: Rect, to: Rect): Point => {
    const dx = to.x + to.width / 2 - from.x - from.width / 2;
    const dy = to.y + to.height / 2 - from.y - from.height / 2;
    const share = Math.min(from.width / 2 / Math.abs(dx), from.height / 2 / Math.abs(dy));
    return { x: from.x + from.width / 2 + dx * share, y: from.y + from.height / 2 + dy * share };
  };
  return { from: edge(a, b), to: edge(b, a), bend };
}

/** A place on each path for a label of this size that covers no box and no earlier label; undefined if there is none. */
export function placeLabels(
  paths: readonly Path[],
  boxes: readonly Rect[],
  { width, height }: Omit<Rect, "x" | "y">,
): readonly (Rect | undefined)[] {
  const taken = [...boxes];
  const isFree = (one: Rect): boolean =>
    taken.every(
      ({ x, y, ...size }) =>
        one.x >= x + size.width || x >= one.x + width || one.y >= y + size.height || y >= one.y + height,
    );
  return paths.map((path) => {
    const candidates = [0.5, 0.35, 0.65, 0.2, 0.8].map((share) =>
      around(pointOn(path, share), width, height),
    );
    const free = candidates.find(isFree);
    if (free !== undefined) taken.push(free);
    return free;
  });
}
