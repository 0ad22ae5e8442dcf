/** The first place at which two terms differ, as a path and the two values there. */

import { formatTerm, Pid, Ref, type Term } from "#beam/kernel/index.ts";

export interface FieldDifference {
  /** For example `payload[1].specs[0].initial`. */
  readonly path: string;
  readonly a: string;
  readonly b: string;
}

/** Undefined when the terms are equal. */
export function firstFieldDifference(a: Term, b: Term, path = "payload"): FieldDifference | undefined {
  if (Object.is(a, b)) return undefined;
  if (!isContainer(a) || !isContainer(b) || isList(a) !== isList(b)) {
    const isSameId = (a instanceof Pid || a instanceof Ref) && typeof b === "object" && `${a}` === String(b);
    return isSameId ? undefined : { path, a: valueText(a), b: valueText(b) };
  }
  const [left, right] = [a, b] as unknown as [Record<string, Term>, Record<string, Term>];
  for (const key of new Set([...Object.keys(left), ...Object.keys(right)])) {
    const found = firstFieldDifference(
      left[key],
      right[key],
      isList(a) ? `${path}[${key}]` : `${path}.${key}`,
    );
    if (found !== undefined) return found;
  }
  return undefined;
}

function isContainer(term: Term): boolean {
  return typeof term === "object" && term !== null && !(term instanceof Pid) && !(term instanceof Ref);
}

function isList(term: Term): boolean {
  return Array.isArray(term) || ArrayBuffer.isView(term);
}

function valueText(term: Term): string {
  return term === undefined ? "missing" : formatTerm(term);
}
