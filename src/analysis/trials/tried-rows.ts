/** The values of a search under its present conditions, as the rows of a bar chart. */

import type { Place, SearchData } from "./search-data.ts";

export interface TriedRow {
  readonly place: Place;
  /** Infinite if failed requests left no figure. */
  readonly mean: number;
  /** `base` is the value that was in force, and `candidate` the one that was voted on. */
  readonly role: "base" | "candidate" | "other";
  /** It missed an objective or broke a constraint. */
  readonly isFailing: boolean;
}

/** The rows, sorted by value. They always include the old and the proposed value; `failing` names the one that the trial found at fault. */
export function listTriedRows(
  { points, base, candidate, target, quantity }: SearchData,
  countMax: number,
  failing: TriedRow["role"] | null = null,
): readonly TriedRow[] {
  const isAt = (a: Place, b?: Place): boolean => a.every((value, at) => value === b?.[at]);
  const rows = points.flatMap(({ place, mean, breaksConstraint, isEarlier }): TriedRow | [] => {
    if (isEarlier) return [];
    const role = isAt(place, candidate?.place) ? "candidate" : isAt(place, base.place) ? "base" : "other";
    const isPastTarget = target !== null && (quantity.isMaximized ? mean < target : mean > target);
    return { place, mean, role, isFailing: breaksConstraint || isPastTarget || role === failing };
  });
  return rows
    .toSorted((a, b) => Number(a.role !== "other") - Number(b.role !== "other"))
    .slice(-countMax)
    .sort((a, b) => Number(a.place[0]) - Number(b.place[0]) || (String(a.place) < String(b.place) ? -1 : 1));
}
