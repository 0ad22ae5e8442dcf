/**
 * Where the nodes of the topology stand: equal boxes on a ring, as large as the picture allows. They never move, so a
 * stroke across the picture always means the same links.
 *
 * Invariant: every box lies inside the picture, and no two overlap.
 */
import { onEllipse, type Path, type Point } from "../../../../parts/picture/geometry.ts";
import { segmentsCross } from "../../../../parts/picture/segments.ts";

export interface Size {
  readonly width: number;
  readonly height: number;
}

export interface Layout extends Size {
  /** Centres, in node order. */
  readonly points: readonly Point[];
  readonly box: Size;
}

/** Room for the ground and the name of a partition. */
const MARGIN: Point = { x: 8, y: 17 };
const BOX_MAX: Size = { width: 420, height: 220 };
const ASPECTS = [0.8, 1, 1.3, 1.6, 2, 2.5];
const GAP_MAX = 48;
/** In a larger ring, the link between two nodes always grazes the one between them. */
const CLEAR_LINKS_NODES_MAX = 7;

export function layoutNodes(canvas: Size, count: number): Layout {
  const inner = { width: canvas.width - 2 * MARGIN.x, height: canvas.height - 2 * MARGIN.y };
  if (count <= 1) return placed(canvas, inner, [{ x: 0, y: 0 }]);
  if (count === 2) {
    const isRow = canvas.width >= canvas.height;
    const half = (length: number): number => (length - 2 * GAP_MAX) / 2;
    const box = isRow ? { ...inner, width: half(inner.width) } : { ...inner, height: half(inner.height) };
    return placed(canvas, box, [
      { x: 0, y: 0 },
      { x: 1, y: 1 },
    ]);
  }
  const shares = ringOf(count);
  const largest = ASPECTS.map((aspect) => {
    const withHeight = (height: number): Layout => placed(canvas, { width: aspect * height, height }, shares);
    let [low, high] = [
      1,
      Math.min(BOX_MAX.height, BOX_MAX.width / aspect, inner.height, inner.width / aspect),
    ];
    while (high - low > 0.5) {
      const middle = (low + high) / 2;
      [low, high] = fits(withHeight(middle)) ? [middle, high] : [low, middle];
    }
    return withHeight(low);
  });
  const area = ({ box }: Layout): number => box.width * box.height;
  return largest.reduce((best, layout) => (area(layout) > area(best) ? layout : best));
}

/** From 0 to 1 in both directions. Four nodes stand in the corners. */
function ringOf(count: number): readonly Point[] {
  const turn = count === 4 ? -0.5 : 0;
  const unit = Array.from({ length: count }, (_, index) =>
    onEllipse({ x: 0, y: 0 }, { x: 1, y: 1 }, index + turn, count),
  );
  const shareOn = (axis: keyof Point): ((point: Point) => number) => {
    const values = unit.map((point) => point[axis]);
    const [low, high] = [Math.min(...values), Math.max(...values)];
    return (point) => (point[axis] - low) / (high - low);
  };
  const [shareX, shareY] = [shareOn("x"), shareOn("y")];
  return unit.map((point) => ({ x: shareX(point), y: shareY(point) }));
}

function placed({ width, height }: Size, box: Size, shares: readonly Point[]): Layout {
  const points = shares.map(({ x, y }) => ({
    x: MARGIN.x + box.width / 2 + x * (width - 2 * MARGIN.x - box.width),
    y: MARGIN.y + box.height / 2 + y * (height - 2 * MARGIN.y - box.height),
  }));
  return { width, height, points, box };
}

function fits({ points, box }: Layout): boolean {
  const gap = Math.min(GAP_MAX, 0.4 * box.height);
  const areApart = (a: Point, b: Point): boolean =>
    Math.abs(a.x - b.x) >= box.width + gap || Math.abs(a.y - b.y) >= box.height + gap;
  const [dx, dy] = [box.width / 2 + 4, box.height / 2 + 4];
  // A line that passes through a box crosses one of its diagonals.
  const passesThrough = (a: Point, b: Point, { x, y }: Point): boolean =>
    [dy, -dy].some((rise) =>
      segmentsCross({ a, b }, { a: { x: x - dx, y: y - rise }, b: { x: x + dx, y: y + rise } }),
    );
  const isClear = (a: Point, b: Point): boolean =>
    points.length > CLEAR_LINKS_NODES_MAX ||
    points.every((other) => other === a || other === b || !passesThrough(a, b, other));
  return points.every((a, index) =>
    points.every((b, other) => other <= index || (areApart(a, b) && isClear(a, b))),
  );
}

/** The part of the line between two nodes that lies outside their boxes. */
export function linkPath({ points, box }: Layout, from: number, to: number): Path {
  const [a, b] = [points[from] as Point, points[to] as Point];
  const [dx, dy] = [b.x - a.x, b.y - a.y];
  const share = Math.min(0.5, box.width / 2 / Math.abs(dx), box.height / 2 / Math.abs(dy));
  return {
    from: { x: a.x + share * dx, y: a.y + share * dy },
    to: { x: b.x - share * dx, y: b.y - share * dy },
  };
}
