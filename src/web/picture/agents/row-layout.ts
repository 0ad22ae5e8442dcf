/** Where the rows of a team go. All of them always fit: in a large team they become thin, except the selected one. */

export interface RowPlace {
  readonly top: number;
  readonly height: number;
}

/** A row of at least this height has room for a badge and for text. */
export const READABLE_HEIGHT = 18;
const SELECTED_HEIGHT_MIN = 26;
const TEXT_HEIGHT = 14;

/** `isFull` marks the rows that must stay readable. */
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

/** Of the rows that want a text, the most important first, those whose texts do not overlap. */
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
