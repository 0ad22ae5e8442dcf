/** Building and reading maps with any keys. Invariant: equal maps have one form, whatever order their keys came in. */

import type { Term } from "../kernel/index.ts";
import { MAP, type MapEntry } from "./boxed-terms.ts";
import { sameTerm } from "./same-term.ts";
import { compareTerms, termKey } from "./term-order.ts";

/** A record when all keys are plain atoms, else a boxed map sorted by key. The last of two equal keys wins. */
export function mapTerm(entries: readonly MapEntry[]): Term {
  if (entries.every(([key]) => typeof key === "string" && !key.startsWith("$")))
    return Object.fromEntries(entries as readonly (readonly [string, Term])[]);
  const unique = new Map(entries.map((entry) => [termKey(entry[0]), entry]));
  return { [MAP]: [...unique.values()].sort(([a], [b]) => compareTerms(a, b)) };
}

export function findEntry(entries: readonly MapEntry[], key: Term): MapEntry | undefined {
  return entries.find((entry) => sameTerm(entry[0], key));
}
