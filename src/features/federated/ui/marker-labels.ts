/** Places the labels of a plot's markers in one row. */

interface Mark {
  readonly x: number;
  readonly label: string;
}

const CHARACTER_PX = 7;
const GAP_PX = 6;

/** The centres of the labels. Newer ones have priority: an older one moves left, and is dropped if it would leave its marker. */
export function placeLabels(marks: readonly Mark[], left: number, right: number): readonly Mark[] {
  const placed: Mark[] = [];
  let freeUntil = right;
  for (const { x, label } of marks.toReversed()) {
    const half = (CHARACTER_PX * label.length) / 2;
    if (placed.length > 0 && freeUntil < Math.max(x, left + 2 * half)) continue;
    const centre = Math.min(freeUntil - half, Math.max(left + half, x));
    placed.unshift({ x: centre, label });
    freeUntil = centre - half - GAP_PX;
  }
  return placed;
}
