/** Counts, lists and times in the sentences of a diagnosis. */

import { pluralize } from "../../engine/base/index.ts";
import type { Leftovers } from "./report.ts";

const LISTED_MAX = 4;

export function listed(items: readonly string[]): string {
  const rest = items.length - LISTED_MAX;
  const shown = rest > 1 ? [...items.slice(0, LISTED_MAX), `${rest} more`] : items;
  return shown.length < 2 ? shown.join("") : `${shown.slice(0, -1).join(", ")} and ${shown.at(-1)}`;
}

/** To a tenth of a millisecond. */
export const inMs = (us: number): number => Math.round(us / 100) / 10;

export function leftoversText({ processes, names, tables }: Leftovers): string {
  const part = (items: readonly string[], noun: string, plural?: string): string[] =>
    items.length === 0 ? [] : [`${pluralize(items.length, noun, plural)} (${listed([...new Set(items)])})`];
  const unnamed = processes.filter((name) => !names.includes(name));
  return listed([
    ...part(names, "named process", "named processes"),
    ...part(unnamed, "process", "processes"),
    ...part(tables, "table"),
  ]);
}
