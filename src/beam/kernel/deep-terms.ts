/** The slow path for terms that are nested too deeply for the call stack. */

import { mistake } from "../base/index.ts";
import { Pid, Ref, type Term } from "./term.ts";

/** Firefox has an error of its own for it. */
export const isStackOverflow = (error: unknown): boolean =>
  error instanceof RangeError || (error as Error).name === "InternalError";

/** Computes a result for each object of a term that has none yet, after those of its parts and without recursion. */
export function fillBottomUp<T>(results: WeakMap<object, T>, root: Term, compute: (term: object) => T): void {
  const isUnknown = (term: unknown): term is object =>
    typeof term === "object" &&
    term !== null &&
    !(term instanceof Pid || term instanceof Ref || results.has(term));
  const stack: object[] = isUnknown(root) ? [root] : [];
  const entered = new Set<object>();
  for (let term = stack.at(-1); term !== undefined; term = stack.at(-1)) {
    const parts = ArrayBuffer.isView(term) ? [] : Object.values(term).filter(isUnknown);
    if (parts.length === 0) {
      results.set(term, compute(term));
      stack.pop();
    } else if (entered.has(term)) mistake("a term cannot contain itself: keep state plain data");
    entered.add(term);
    for (const part of parts) stack.push(part);
  }
}
