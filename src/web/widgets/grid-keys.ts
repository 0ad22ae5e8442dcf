/** Movement over the rows of a grid, as arithmetic: which row a key leads to. */

const STEPS = {
  ArrowUp: "previous",
  ArrowDown: "next",
  PageUp: "page up",
  PageDown: "page down",
  Home: "first",
  End: "last",
} as const;

export type RowKey = keyof typeof STEPS;

export function isRowKey(key: string): key is RowKey {
  return Object.hasOwn(STEPS, key);
}

/** The row a key leads to from `index` (null: none yet) in a list of `count` rows with `page` rows in sight. */
export function moveRow(
  index: number | null,
  key: RowKey,
  list: { readonly count: number; readonly page: number },
): number | null {
  const last = list.count - 1;
  if (last < 0) return null;
  if (index === null) return key === "End" ? last : 0;
  const page = Math.max(1, list.page - 1);
  const target = {
    ArrowUp: index - 1,
    ArrowDown: index + 1,
    PageUp: index - page,
    PageDown: index + page,
    Home: 0,
    End: last,
  }[key];
  return Math.min(last, Math.max(0, target));
}
