/**
 * Erlang's order of terms, for guards: number < atom < reference < pid < tuple < map < list < binary; `undefined`,
 * `null`, `true` and `false` are atoms. Tuples compare by size, then by elements; maps by size,
 * then by keys, then by values.
 */

import { Pid, Ref, type Term } from "../kernel/index.ts";
import { binaryBytes, binaryText, listItems, mapEntries } from "./boxed-terms.ts";

export function compareTerms(a: Term, b: Term): number {
  const rank = rankOf(a) - rankOf(b);
  if (rank !== 0) return rank;
  if (typeof a === "number") return a - (b as number);
  if (a instanceof Pid || a instanceof Ref) {
    const other = b as Pid | Ref;
    return a.node - other.node || a.serial - other.serial;
  }
  if (Array.isArray(a)) return compareSequences(a, b as readonly Term[]);
  if (typeof a !== "object" || a === null) return compareText(String(a), String(b));
  const items = listItems(a) ?? binaryBytes(a);
  if (items !== undefined) return compareItems(items, listItems(b) ?? binaryBytes(b) ?? []);
  return compareSequences(keysThenValues(a), keysThenValues(b));
}

function keysThenValues(map: Term): readonly Term[] {
  const entries = (mapEntries(map) ?? Object.entries(map as object)).toSorted(([a], [b]) =>
    compareTerms(a, b),
  );
  return [...entries.map(([key]) => key), ...entries.map(([, value]) => value)];
}

function rankOf(term: Term): number {
  if (typeof term === "number") return 0;
  if (typeof term !== "object" || term === null) return 1;
  if (term instanceof Ref) return 2;
  if (term instanceof Pid) return 3;
  if (Array.isArray(term)) return 4;
  if (listItems(term) !== undefined) return 6;
  return binaryText(term) === undefined ? 5 : 7;
}

function compareSequences(a: readonly Term[], b: readonly Term[]): number {
  return a.length - b.length || compareItems(a, b);
}

/** Lexicographic order. */
function compareItems(a: readonly Term[], b: readonly Term[]): number {
  for (let index = 0; index < Math.min(a.length, b.length); index++) {
    const order = compareTerms(a[index], b[index]);
    if (order !== 0) return order;
  }
  return a.length - b.length;
}

function flatten(term: Term): readonly Term[] {
  const rows = Object.entries(term as { readonly [key: string]: Term });
  return rows.sort(([a], [b]) => compareText(a, b)).flat();
}

function compareText(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

/** A string that is equal only for equal terms, for use in tables, whose keys must be scalars. */
export function termKey(term: Term): string {
  if (typeof term === "string") return `a${term.length}:${term}`;
  if (typeof term !== "object" || term === null) return `${typeof term}:${term}`;
  if (term instanceof Pid) return `p${term.node}.${term.serial}`;
  if (term instanceof Ref) return `r${term.node}.${term.serial}`;
  if (ArrayBuffer.isView(term))
    return `v${term.constructor.name}(${Array.from(term as Float64Array).join()})`;
  if (Array.isArray(term)) return `[${term.map(termKey).join()}]`;
  return `{${flatten(term).map(termKey).join()}}`;
}
