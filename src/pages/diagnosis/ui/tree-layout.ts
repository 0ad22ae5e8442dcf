/** Fits a supervision tree of any size into a few columns. What does not fit is folded into a count. */

import { groupBy } from "../../../engine/base/index.ts";
import type { TreeEntry } from "./report.ts";

export interface PlacedEntry {
  /** In the given entries. Of a `rest`, that of the first entry which it stands for. */
  readonly index: number;
  /** `open` is a supervisor with its children below it. `rest` stands for the siblings that are left out. */
  readonly shape: "open" | "closed" | "worker" | "rest";
  /** How many processes it hides. */
  readonly hidden: number;
  readonly depth: number;
  /** Its middle and its width, in columns. */
  readonly column: number;
  readonly span: number;
  readonly children: readonly PlacedEntry[];
}

/** Supervisors below this depth stay closed. */
const OPEN_LEVELS = 3;
/** A supervisor's name needs this many columns. */
const OPEN_SPAN_MIN = 2;
/** A pool may have thousands of workers, of which a few are drawn. */
const CANDIDATES_MAX = 60;
const TOP = -1;

function parentsOf(entries: readonly TreeEntry[]): readonly number[] {
  const path: number[] = [];
  return entries.map(({ depth }, index) => {
    path[depth] = index;
    return path[depth - 1] ?? TOP;
  });
}

/**
 * `wanted` are shown before all others, as far as they fit. The branch of `last` goes to the right edge.
 * Returns the roots, and how many columns they take.
 */
export function layOutTree(
  entries: readonly TreeEntry[],
  columnsMax: number,
  wanted: readonly number[],
  last?: number,
): { readonly roots: readonly PlacedEntry[]; readonly columns: number } {
  const parents = parentsOf(entries);
  const below = groupBy([...entries.keys()], (index) => parents[index] ?? TOP);
  const pathTo = (index: number): number[] => (index < 0 ? [] : [...pathTo(parents[index] ?? TOP), index]);
  const sizes = entries.map(() => 1);
  for (const index of [...entries.keys()].reverse())
    if (parents[index] !== TOP) (sizes[parents[index] as number] as number) += sizes[index] as number;
  const lastPath = pathTo(last ?? TOP);

  const place = (shown: ReadonlySet<number>, parent: number, depth: number): PlacedEntry[] => {
    const all = below.get(parent) ?? [];
    const hidden = all.filter((index) => !shown.has(index));
    const rank = (index: number): number => (lastPath.includes(index) ? 1 : 0) + (shown.has(index) ? 0 : 0.5);
    const row = [...all.filter((index) => shown.has(index)), ...hidden.slice(0, 1)];
    let edge = 0;
    return row
      .sort((a, b) => rank(a) - rank(b))
      .map((index): PlacedEntry => {
        const isOpen = below.get(index)?.some((child) => shown.has(child)) === true;
        const inner = isOpen ? place(shown, index, depth + 1) : [];
        const span = isOpen ? Math.max(OPEN_SPAN_MIN, spanOf(inner)) : 1;
        const children = shifted(inner, edge + (span - spanOf(inner)) / 2);
        edge += span;
        const placed = { index, depth, column: edge - span / 2, span, children };
        if (!shown.has(index))
          return {
            ...placed,
            shape: "rest",
            hidden: hidden.reduce((sum, one) => sum + (sizes[one] ?? 0), 0),
          };
        if (isOpen) return { ...placed, shape: "open", hidden: 0 };
        const shape = entries[index]?.isSupervisor ? "closed" : "worker";
        return { ...placed, shape, hidden: (sizes[index] ?? 1) - 1 };
      });
  };

  // The whole tree is tried first, because a count takes the column of the last process that it would hide.
  const fits = (shown: ReadonlySet<number>): boolean => spanOf(place(shown, TOP, 0)) <= columnsMax;
  const candidates = [...entries.keys()]
    .filter((index) => (entries[index]?.depth ?? 0) <= OPEN_LEVELS)
    .sort((a, b) => (entries[a]?.depth ?? 0) - (entries[b]?.depth ?? 0));
  let shown: ReadonlySet<number> = new Set(candidates);
  if (!fits(shown)) {
    shown = new Set();
    for (const index of [...wanted, ...candidates.slice(0, CANDIDATES_MAX)]) {
      const more = new Set([...shown, ...pathTo(index).slice(0, OPEN_LEVELS + 1)]);
      if (fits(more)) shown = more;
    }
  }
  const roots = place(shown, TOP, 0);
  return { roots, columns: spanOf(roots) };
}

const spanOf = (row: readonly PlacedEntry[]): number => row.reduce((sum, { span }) => sum + span, 0);

const shifted = (row: readonly PlacedEntry[], by: number): PlacedEntry[] =>
  row.map((one) => ({ ...one, column: one.column + by, children: shifted(one.children, by) }));

export const flattened = (row: readonly PlacedEntry[]): PlacedEntry[] =>
  row.flatMap((one) => [one, ...flattened(one.children)]);
