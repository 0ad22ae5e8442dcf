/**
 * Turns pen strokes into the 8 × 8 pixels of the training digits. Those were scaled to the full height of a 32 × 32 bitmap
 * and centred, and each pixel counts the ink in a block of 4 × 4. They are narrow, bold and nearly upright, whatever the writer's pen.
 *
 * The drawn rows of `digits.bin` are made with this function, so run `tools/generate/pack-digits.mjs` after a change.
 */

export type Point = readonly [x: number, y: number];
export type Stroke = readonly Point[];
type Segment = readonly [from: Point, to: Point];

export const SIDE = 8;
const BLOCK = 4;
const BITMAP = SIDE * BLOCK;
/** Typical of the training digits, in bitmap cells. */
const INK = 260;
const WIDTH = { min: 18, max: 20 };
/** A drawing narrower than this share of its height is a plain 1, and is not widened. */
const NARROW = 0.3;
const PEN_RADII = [2.2, 2.5, 2.8, 3.1, 3.5, 4, 4.5, 5];
/** The pen is wider than it is high, which keeps the loops of 6, 8 and 9 open. */
const PEN_ASPECT = 1.2;
const SLANT_MAX = 1;

/** Row by row, from 0 to 16. The strokes may be in any unit, anywhere. */
export function pixelsOf(strokes: readonly Stroke[]): number[] {
  const pixels = new Array<number>(SIDE * SIDE).fill(0);
  const segments = deskewed(strokes.flatMap((stroke) => stroke.map((to, i) => [stroke[i - 1] ?? to, to])));
  if (segments.length === 0) return pixels;
  let cells: readonly number[] = [];
  for (const radius of PEN_RADII) {
    cells = inkedCells(scaleToBitmap(segments, radius), radius);
    if (cells.length >= INK) break;
  }
  const shift = Math.round(BITMAP / 2 - cells.reduce((sum, cell) => sum + (cell % BITMAP), 0) / cells.length);
  for (const cell of cells) {
    const column = Math.floor(((cell % BITMAP) + shift) / BLOCK);
    const index = Math.floor(cell / BITMAP / BLOCK) * SIDE + column;
    if (column >= 0 && column < SIDE) pixels[index] = (pixels[index] ?? 0) + 1;
  }
  return pixels;
}

function moved(segments: readonly Segment[], move: (point: Point) => Point): readonly Segment[] {
  return segments.map(([from, to]) => [move(from), move(to)]);
}

/** Shears the ink so that its x and y are uncorrelated. The moments are taken along the lines, so the pen's speed does not matter. */
function deskewed(segments: readonly Segment[]): readonly Segment[] {
  let [ink, x, y, xy, yy] = [0, 0, 0, 0, 0];
  for (const [[x1, y1], [x2, y2]] of segments) {
    const length = Math.sqrt((x2 - x1) * (x2 - x1) + (y2 - y1) * (y2 - y1));
    ink += length;
    x += (length * (x1 + x2)) / 2;
    y += (length * (y1 + y2)) / 2;
    xy += (length * (2 * x1 * y1 + x1 * y2 + x2 * y1 + 2 * x2 * y2)) / 6;
    yy += (length * (y1 * y1 + y1 * y2 + y2 * y2)) / 3;
  }
  const slant = Math.max(-SLANT_MAX, Math.min(SLANT_MAX, (ink * xy - x * y) / (ink * yy - y * y) || 0));
  return moved(segments, (point) => [point[0] - slant * point[1], point[1]]);
}

function rangeOf(values: readonly number[]): { readonly middle: number; readonly size: number } {
  const [low, high] = [values.reduce((a, b) => Math.min(a, b)), values.reduce((a, b) => Math.max(a, b))];
  return { middle: (low + high) / 2, size: high - low };
}

/** Scales the drawing so that, with this pen, it fills the bitmap's height. */
function scaleToBitmap(segments: readonly Segment[], radius: number): readonly Segment[] {
  const points = segments.flat();
  const [across, down] = [rangeOf(points.map(([x]) => x)), rangeOf(points.map(([, y]) => y))];
  const scaleY = (BITMAP - 2 * radius) / (Math.max(down.size, across.size / 2) || 1);
  const width = Math.min(WIDTH.max, Math.max(WIDTH.min, across.size * scaleY + 2 * radius));
  const scaleX = across.size <= NARROW * down.size ? scaleY : (width - 2 * radius) / across.size;
  return moved(segments, ([x, y]) => [
    BITMAP / 2 + (x - across.middle) * scaleX,
    BITMAP / 2 + (y - down.middle) * scaleY,
  ]);
}

/** Cells are numbered row by row. */
function inkedCells(segments: readonly Segment[], radius: number): readonly number[] {
  return [...new Array(BITMAP * BITMAP).keys()].filter((cell) => {
    const [x, y] = [(cell % BITMAP) + 0.5, Math.floor(cell / BITMAP) + 0.5];
    return segments.some((segment) => squaredPenDistance(x, y, segment) <= radius * radius);
  });
}

/** From a point to the nearest point of a line segment. */
function squaredPenDistance(x: number, y: number, segment: Segment): number {
  const [from, to] = [segment[0], segment[1]];
  const [dx, dy] = [to[0] - from[0], to[1] - from[1]];
  const along = Math.max(
    0,
    Math.min(1, ((x - from[0]) * dx + (y - from[1]) * dy) / (dx * dx + dy * dy || 1)),
  );
  const [ex, ey] = [x - from[0] - along * dx, (y - from[1] - along * dy) * PEN_ASPECT];
  return ex * ex + ey * ey;
}
