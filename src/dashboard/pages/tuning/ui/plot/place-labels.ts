/** Places labels so that none covers another, a mark or a line. A label without a free place is left out. */

import type { Point } from "../../../../parts/picture/geometry.ts";
import { textWidth } from "../../../../parts/picture/search/scales.ts";
import type { Tone } from "../../../../parts/picture/tone.ts";

export interface Rectangle {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

export interface Place extends Point {
  readonly anchor: "start" | "middle" | "end";
}

export interface WantedLabel {
  /** The full text, and then shorter forms of it. */
  readonly texts: readonly string[];
  readonly tone?: Tone;
  readonly isBold?: boolean;
  /** The preferred one first. */
  readonly places: readonly Place[];
  /** The area that the label names, if it has to stay within that. */
  readonly within?: Rectangle;
}

export interface PlacedLabel extends Pick<WantedLabel, "tone" | "isBold">, Place {
  readonly text: string;
  readonly box: Rectangle;
}

const HALF_HEIGHT = 8;
/** `textWidth` is that of digits, and running text is narrower. */
const TEXT_SHARE = 0.9;
const SHARE_LEFT = { start: 0, middle: 0.5, end: 1 } as const;

export function surround({ x, y }: Point, radius: number): Rectangle {
  return { left: x - radius, right: x + radius, top: y - radius, bottom: y + radius };
}

export function overlaps(a: Rectangle, b: Rectangle): boolean {
  return a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
}

function contains(outer: Rectangle, inner: Rectangle): boolean {
  return (
    inner.left >= outer.left &&
    inner.right <= outer.right &&
    inner.top >= outer.top &&
    inner.bottom <= outer.bottom
  );
}

function measure(text: string, { x, y, anchor }: Place): Rectangle {
  const width = TEXT_SHARE * textWidth(text) + 4;
  const left = x - SHARE_LEFT[anchor] * width;
  return { left, right: left + width, top: y - HALF_HEIGHT, bottom: y + HALF_HEIGHT };
}

/** Earlier labels choose first. */
export function placeLabels(
  wanted: readonly WantedLabel[],
  bounds: Rectangle,
  obstacles: readonly Rectangle[],
): readonly PlacedLabel[] {
  const placed: PlacedLabel[] = [];
  for (const { texts, places, within = bounds, ...style } of wanted) {
    const taken = [...obstacles, ...placed.map(({ box }) => box)];
    const free = texts
      .flatMap((text) => places.map((place) => ({ ...style, ...place, text, box: measure(text, place) })))
      .find(
        ({ box }) =>
          contains(bounds, box) && contains(within, box) && !taken.some((one) => overlaps(one, box)),
      );
    if (free !== undefined) placed.push(free);
  }
  return placed;
}

/** Places all over an area, the nearest to its middle first. */
export function spreadOver({ left, right, top, bottom }: Rectangle): readonly Place[] {
  const shares = [0.5, 0.2, 0.8, 0.35, 0.65];
  return shares.flatMap((down) =>
    shares.map(
      (across): Place => ({
        x: left + across * (right - left),
        y: top + down * (bottom - top),
        anchor: "middle",
      }),
    ),
  );
}
