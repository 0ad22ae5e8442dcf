/** Where the rows of a team go. All of them always fit: in a large team they become thin, except the selected one. */

export interface RowPlace {
  readonly top: number;
  readonly height: number;
}

/** A row of at least this height has room for a badge and for text. */
export const READABLE_HEIGHT = 18;
const SELECTED_HEIGHT_MIN = 26;
const TEXT_HEIGHT = 14;

/** Divides `height` among the rows. `isFull` marks those that must stay readable, and `rowMax` is the greatest height of a row. */
export function placeRows(
  isFull: readonly boolean[],
  top: number,
  height: number,
  rowMax: number,
): readonly RowPlace[] {
  const even = Math.min(rowMax, height / Math.max(1, isFull.length));
  const fullCount = isFull.filter(Boolean).length;
  const full = even < READABLE_HEIGHT ? Math.min(SELECTED_HEIGHT_MIN, height / (fullCount + 1)) : even;
  const thin =
    even < READABLE_HEIGHT ? (height - fullCount * full) / Math.max(1, isFull.length - fullCount) : even;
  let y = top;
  return isFull.map((one) => {
    const place = { top: y, height: one ? full : thin };
    y += place.height;
    return place;
  });
}

export function middleOf({ top, height }: RowPlace): number {
  return top + height / 2;
}

/** Chooses the rows whose texts fit without overlapping. `wanted` lists the candidates' indexes, the most important first. */
export function withRoomForText(places: readonly RowPlace[], wanted: readonly number[]): ReadonlySet<number> {
  const taken = new Map<number, number>();
  for (const index of wanted) {
    const place = places[index];
    if (place === undefined) continue;
    const y = middleOf(place);
    if ([...taken.values()].every((other) => Math.abs(other - y) >= TEXT_HEIGHT)) taken.set(index, y);
  }
  return new Set(taken.keys());
}
