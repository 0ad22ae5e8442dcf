/**
 * Match specifications (ets manual): patterns with `_` and `$1`, guards, and bodies that build the result.
 *
 * A pattern is a term; `["$1", "_"]` matches any pair and binds its first part. A guard is `[operator, ...operands]`,
 * a body a list of expressions of which the last is the result; a tuple in an expression is written `[[...]]`.
 */

import type { Term } from "../../kernel/index.ts";
import { listItems, mapEntries } from "../boxed-terms.ts";
import { findEntry } from "../map-term.ts";
import { sameTerm } from "../same-term.ts";
import { type Bindings, bodyValue, holds } from "./match-expression.ts";
import type { MatchScope } from "./match-functions.ts";

export type MatchClause = readonly [pattern: Term, guards: readonly Term[], body: readonly Term[]];

/** Matches `term` against the pattern and adds the bound variables to `bindings`. */
export function matchPattern(pattern: Term, term: Term, bindings: Bindings): boolean {
  if (pattern === "_") return true;
  if (isVariable(pattern)) {
    if (Object.hasOwn(bindings, pattern)) return sameTerm(bindings[pattern], term);
    bindings[pattern] = term;
    return true;
  }
  if (Array.isArray(pattern)) return Array.isArray(term) && matchAll(pattern, term, bindings);
  const items = listItems(pattern);
  if (items !== undefined) return matchAll(items, listItems(term), bindings);
  const wanted = mapEntries(pattern);
  if (wanted === undefined) return sameTerm(pattern, term);
  const entries = mapEntries(term);
  // A map may have more keys than its pattern.
  return (
    entries !== undefined &&
    wanted.every(([key, part]) => {
      const entry = findEntry(entries, key);
      return entry !== undefined && matchPattern(part, entry[1], bindings);
    })
  );
}

function matchAll(
  patterns: readonly Term[],
  terms: readonly Term[] | undefined,
  bindings: Bindings,
): boolean {
  return (
    terms?.length === patterns.length &&
    patterns.every((part, index) => matchPattern(part, terms[index], bindings))
  );
}

export function isVariable(pattern: Term): pattern is string {
  return (
    typeof pattern === "string" && pattern.length > 1 && pattern[0] === "$" && isNumber(pattern.slice(1))
  );
}

/** True for digits without a leading zero: `$1` is a variable, but `$01` is an atom. */
function isNumber(text: string): boolean {
  if (text.length > 1 && text[0] === "0") return false;
  for (const letter of text) if (letter < "0" || letter > "9") return false;
  return true;
}

/** The results for the terms that match, trying the clauses in order. `$_` is bound to `whole(term)`. */
export function selectTerms(
  terms: readonly Term[],
  clauses: readonly MatchClause[],
  scope: MatchScope,
  whole: (term: Term) => Term = (term) => term,
): readonly Term[] {
  const answers: Term[] = [];
  for (const term of terms) {
    for (const [pattern, guards, body] of clauses) {
      const bindings: Bindings = { $_: whole(term) };
      if (!matchPattern(pattern, term, bindings) || !holds(guards, bindings, scope)) continue;
      answers.push(bodyValue(body, bindings, scope));
      break;
    }
  }
  return answers;
}
