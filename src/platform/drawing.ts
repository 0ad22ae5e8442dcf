/**
 * Turns pen strokes into the 8 × 8 pixels of the training digits. Those were scaled to the full height of a 32 × 32 bitmap
 * and centred, and each pixel counts the ink in a block of 4 × 4. They are narrow and bold, whatever the writer's pen.
 */

export type Point = readonly [x: number, y: number];
export type Stroke = readonly Point[];

export const SIDE = 8;
const BLOCK = 4;
const BITMAP = SIDE * BLOCK;
/** Typical of the training digits, in bitmap cells. */
const INK = 300;
const WIDTH = { min: 18, max: 22 };
/** A drawing narrower than this share of its height is a plain 1, and is not widened. */
const NARROW = 0.3;
const PEN_RADII = [2.2, 2.5, 2.8, 3.1, 3.5, 4, 4.5, 5];

/** Row by row, from 0 to 16. The strokes may be in any unit, anywhere. */
export function pixelsOf(strokes: readonly Stroke[]): number[] {
  const pixels = new Array<number>(SIDE * SIDE).fill(0);
  if (strokes.flat().length === 0) return pixels;
  let cells: readonly Point[] = [];
  for (const radius of PEN_RADII) {
    cells = inkedCells(scaleToBitmap(strokes, radius), radius);
    if (cells.length >= INK) break;
  }
  const shift = Math.round((BITMAP - 1) / 2 - cells.reduce((sum, [x]) => sum + x, 0) / cells.length);
  for (const [x, y] of cells) {
    const column = Math.floor((x + shift) / BLOCK);
    const index = Math.floor(y / BLOCK) * SIDE + column;
    if (column >= 0 && column < SIDE) pixels[index] = (pixels[index] ?? 0) + 1;
  }
  return pixels;
}

function rangeOf(values: readonly number[]): { readonly middle: number; readonly size: number } {
  const [low, high] = [values.reduce((a, b) => Math.min(a, b)), values.reduce((a, b) => Math.max(a, b))];
  return { middle: (low + high) / 2, size: high - low };
}

/** Scales the strokes so that, drawn with this pen, they fill the bitmap's height. */
function scaleToBitmap(strokes: readonly Stroke[], radius: number): readonly Stroke[] {
  const points = strokes.flat();
  const [across, down] = [rangeOf(points.map(([x]) => x)), rangeOf(points.map(([, y]) => y))];
  const scaleY = (BITMAP - 2 * radius) / (Math.max(down.size, across.size / 2) || 1);
  const width = Math.min(WIDTH.max, Math.max(WIDTH.min, across.size * scaleY + 2 * radius));
  const scaleX = across.size <= NARROW * down.size ? scaleY : (width - 2 * radius) / across.size;
  return strokes.map((stroke) =>
    stroke.map(([x, y]) => [
      BITMAP / 2 + (x - across.middle) * scaleX,
      BITMAP / 2 + (y - down.middle) * scaleY,
    ]),
  );
}

function inkedCells(strokes: readonly Stroke[], radius: number): readonly Point[] {
  const segments = strokes.flatMap((stroke) => stroke.map((to, i) => [stroke[i - 1] ?? to, to] as const));
  const cells = Array.from(
    { length: BITMAP * BITMAP },
    (_, i): Point => [i % BITMAP, Math.floor(i / BITMAP)],
  );
  return cells.filter(([x, y]) =>
    segments.some(([from, to]) => squaredDistance([x + 0.5, y + 0.5], from, to) <= radius * radius),
  );
}

/** From a point to the nearest point of a line segment. */
function squaredDistance([x, y]: Point, [x1, y1]: Point, [x2, y2]: Point): number {
  const [dx, dy] = [x2 - x1, y2 - y1];
  const along = Math.max(0, Math.min(1, ((x - x1) * dx + (y - y1) * dy) / (dx * dx + dy * dy || 1)));
  const [ex, ey] = [x - x1 - along * dx, y - y1 - along * dy];
  return ex * ex + ey * ey;
}
