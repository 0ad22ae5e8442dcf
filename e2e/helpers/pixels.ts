/** Compares images by their ink, so that a blank or unstyled one differs, and one with other anti-aliasing does not. */

import { PNG } from "pngjs";

export interface Area {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

export interface Pixels extends Pick<Area, "width" | "height"> {
  /** RGBA. */
  readonly data: Uint8Array;
}

const BLOCK = 6;
/** Compression and rounding change a channel by less than this. */
const NOISE = 6;

export function readPng(file: Uint8Array): Pixels {
  return PNG.sync.read(Buffer.from(file));
}

/** The mean red, green and blue of each block of an area. `scale` is the image's pixels for each unit of the area. */
function blocksOf({ data, width }: Pixels, area: Area, scale: number): number[] {
  const means: number[] = [];
  const size = Math.round(BLOCK * scale);
  for (let y = area.y; y + BLOCK <= area.y + area.height; y += BLOCK)
    for (let x = area.x; x + BLOCK <= area.x + area.width; x += BLOCK)
      for (const channel of [0, 1, 2]) {
        const corner = Math.round(y * scale) * width + Math.round(x * scale);
        let sum = 0;
        for (let row = corner; row < corner + size * width; row += width)
          for (let at = row; at < row + size; at++) sum += data[4 * at + channel] ?? Number.NaN;
        means.push(sum / size / size);
      }
  return means;
}

function distance(values: readonly number[], other: (index: number) => number | undefined): number {
  return values.reduce(
    (sum, value, i) => sum + Math.max(0, Math.abs(value - (other(i) ?? Number.NaN)) - NOISE),
    0,
  );
}

/** How much an area differs from the background, which is the colour of the first pixel. */
export function inkOf(image: Pixels, area: Area): number {
  return distance(blocksOf(image, area, 1), (i) => image.data[i % 3]);
}

/** The difference in an area as a share of the expected ink: 0 for the same picture, and 1 for a blank one. */
export function mismatch(actual: Pixels, expected: Pixels, area: Area, scale = 1): number {
  const wanted = blocksOf(expected, area, 1);
  return distance(blocksOf(actual, area, scale), (i) => wanted[i]) / inkOf(expected, area);
}

/** The largest difference of a channel in any block, from 0 to 255. It finds one wrong detail in a large picture. */
export function worstBlock(actual: Pixels, expected: Pixels, area: Area): number {
  const wanted = blocksOf(expected, area, 1);
  return blocksOf(actual, area, 1).reduce(
    (worst, value, i) => Math.max(worst, Math.abs(value - (wanted[i] ?? Number.NaN))),
    0,
  );
}
