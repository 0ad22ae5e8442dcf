/** Where the two quorums and their replicas are drawn: side by side, or one above the other in a narrow room. */

import type { Point } from "#dashboard/parts/picture/geometry.ts";
import type { Canvas } from "#dashboard/parts/picture/picture.tsx";
import type { Claims, Value } from "../view/claims.ts";

export type Side = Value | "both" | "none";

export interface Area extends Point {
  readonly width: number;
  readonly height: number;
}

export interface QuorumLayout {
  /** Around the backers of each value that has any. */
  readonly areas: Readonly<Partial<Record<Value, Area>>>;
  readonly places: ReadonlyMap<string, Point & { readonly radius: number }>;
}

const TOP = 26;
const FOOT = 46;
/** For the replicas that have backed nothing. */
const BENCH = 78;
const RADIUS_MAX = 30;

export function sideOf({ backers }: Claims, name: string): Side {
  const [isA, isB] = [backers.A.includes(name), backers.B.includes(name)];
  return isA && isB ? "both" : isA ? "A" : isB ? "B" : "none";
}

export function layOut(
  names: readonly string[],
  claims: Claims,
  { width, height, isNarrow }: Canvas,
): QuorumLayout {
  const on = (side: Side): readonly string[] => names.filter((name) => sideOf(claims, name) === side);
  const sides = (["A", "both", "B"] as const).filter((side) => on(side).length > 0);
  const bench = on("none").length === 0 ? 0 : sides.length === 0 ? height - TOP - FOOT : BENCH;
  const room = { x: 6, y: TOP, width: width - 12, height: height - TOP - FOOT - bench };
  const span = (from: number, count: number): Area =>
    isNarrow
      ? {
          ...room,
          y: room.y + (room.height * from) / sides.length,
          height: (room.height * count) / sides.length,
        }
      : {
          ...room,
          x: room.x + (room.width * from) / sides.length,
          width: (room.width * count) / sides.length,
        };
  const places = new Map([
    ...sides.flatMap((side, at) => inGrid(on(side), span(at, 1), !isNarrow && sides.length > 1)),
    ...inGrid(on("none"), { ...room, y: room.y + room.height, height: bench }, false),
  ]);
  const areas = (["A", "B"] as const).flatMap((value) => {
    const own = sides.filter((side) => side === value || side === "both");
    const [first] = own;
    return first === undefined ? [] : [[value, span(sides.indexOf(first), own.length)] as const];
  });
  return { areas: Object.fromEntries(areas), places };
}

/** Room for a line of text below each replica. */
const CAPTION = 24;

/** The grid in which the replicas are largest; of equally good ones, that with the fewest columns or rows. */
function inGrid(names: readonly string[], area: Area, prefersColumn: boolean) {
  const radiusWith = (columns: number): number => {
    const [width, height] = [area.width / columns, area.height / Math.ceil(names.length / columns)];
    return Math.min(
      RADIUS_MAX,
      0.42 * width,
      Math.max(0.28 * height, Math.min(0.42 * height, 12), (height - CAPTION) / 2),
    );
  };
  const counts = names.map((_, at) => (prefersColumn ? at + 1 : names.length - at));
  const columnsMax = counts.reduce(
    (best, count) => (radiusWith(count) > 1.25 * radiusWith(best) ? count : best),
    counts[0] ?? 1,
  );
  const rows = Math.ceil(names.length / columnsMax);
  const columns = Math.ceil(names.length / rows);
  const radius = radiusWith(columns);
  return names.map((name, at) => {
    const row = Math.floor(at / columns);
    const inRow = Math.min(columns, names.length - row * columns);
    const x = area.x + (area.width * ((at % columns) + 0.5)) / inRow;
    const y = area.y + (area.height * (row + 0.5)) / rows - (radius > 16 ? 7 : 0);
    return [name, { x, y, radius }] as const;
  });
}
