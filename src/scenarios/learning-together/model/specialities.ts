/**
 * Chooses the rows that each agent trains on. The rows are divided into at most ten groups, and an agent gets three of them. For
 * the digits, a group is one digit. For a table, it is the classes whose label is the same modulo ten, and for a regression a
 * decile of the target.
 */

import { memoizeByObject } from "#beam/base/index.ts";
import { type Dataset, takeRows } from "#ml/learning/index.ts";

const GROUPS_MAX = 10;
/** Agent `i` gets the groups `i` plus these offsets. They are uneven, so that no two of ten agents have more than one digit in common. */
const OFFSETS = [0, 1, 3];

function groupCount({ targets, classCount }: Dataset): number {
  return targets === undefined ? Math.min(GROUPS_MAX, classCount) : GROUPS_MAX;
}

function groupsOf(train: Dataset, index: number): readonly number[] {
  return OFFSETS.map((offset) => (index + offset) % groupCount(train));
}

function groupOfEachRow({ rows, labels, targets }: Dataset): Uint8Array {
  if (targets === undefined) return labels.map((label) => label % GROUPS_MAX);
  const ranked = [...targets.keys()].sort((a, b) => (targets[a] as number) - (targets[b] as number));
  const groups = new Uint8Array(rows);
  for (const [rank, row] of ranked.entries()) groups[row] = Math.floor((rank * GROUPS_MAX) / rows);
  return groups;
}

/** The training sets of the first agents, as many as there are groups; further agents reuse them. An empty set gets every row instead. */
export const specialitiesOf = memoizeByObject((train: Dataset): readonly Dataset[] => {
  const groups = groupOfEachRow(train);
  return Array.from({ length: groupCount(train) }, (_, index) => {
    const own = groupsOf(train, index);
    const rows = [...groups.keys()].filter((row) => own.includes(groups[row] as number));
    return rows.length === 0 ? train : takeRows(train, rows);
  });
});

export function specialityName(index: number): string {
  return `speciality/${index}`;
}

/** The labels that occur in these rows, in ascending order; none for regression. */
export const classesIn = memoizeByObject(({ labels, targets }: Dataset): readonly number[] =>
  targets === undefined ? [...new Set(labels)].sort((a, b) => a - b) : [],
);
