/** Counts, lists and times in the sentences of a diagnosis. */

import { listedUpTo, pluralize } from "#beam/base/index.ts";
import type { Leftovers } from "./report.ts";

const LISTED_MAX = 4;

export const shortList = (items: readonly string[]): string => listedUpTo(LISTED_MAX, items);

/** To a tenth of a millisecond. */
export const inMs = (us: number): number => Math.round(us / 100) / 10;

export function leftoversText({ processes, names, tables }: Leftovers): string {
  const part = (items: readonly string[], noun: string, plural?: string): string[] =>
    items.length === 0
      ? []
      : [`${pluralize(items.length, noun, plural)} (${shortList([...new Set(items)])})`];
  const unnamed = processes.filter((name) => !names.includes(name));
  return shortList([
    ...part(names, "named process", "named processes"),
    ...part(unnamed, "process", "processes"),
    ...part(tables, "table"),
  ]);
}
