/**
 * Validates match specifications before use (ets:match_spec_compile): every function must exist with that arity, and every
 * variable must be bound by the pattern. One error rejects the whole specification.
 */

import { error, type Term } from "../../kernel/index.ts";
import { listItems, mapEntries } from "../boxed-terms.ts";
import { CONNECTIVES } from "./match-expression.ts";
import { findFunction, type MatchScope } from "./match-functions.ts";
import { isVariable, type MatchClause } from "./match-spec.ts";

/** Raises `badarg` when a clause is invalid. */
export function checkClauses(clauses: readonly MatchClause[], scope: MatchScope): void {
  for (const [pattern, guards, body] of clauses) {
    const bound = new Set<string>();
    collect(pattern, bound);
    if (!Array.isArray(guards) || !Array.isArray(body) || body.length === 0) error("badarg");
    for (const expression of [...guards, ...body]) checkExpression(expression, bound, scope);
  }
}

/** Adds the variables of a pattern to `bound`. The keys of a map pattern must be literal. */
function collect(pattern: Term, bound: Set<string>): void {
  if (isVariable(pattern)) bound.add(pattern);
  for (const part of Array.isArray(pattern) ? pattern : (listItems(pattern) ?? [])) collect(part, bound);
  for (const [key, value] of mapEntries(pattern) ?? []) {
    if (key === "_" || isVariable(key)) error("badarg");
    collect(value, bound);
  }
}

function checkExpression(expression: Term, bound: ReadonlySet<string>, scope: MatchScope): void {
  if (isVariable(expression) && !bound.has(expression)) error("badarg");
  for (const part of subexpressions(expression, scope)) checkExpression(part, bound, scope);
}

function subexpressions(expression: Term, scope: MatchScope): readonly Term[] {
  if (!Array.isArray(expression)) return listItems(expression) ?? mapEntries(expression)?.flat() ?? [];
  const [head, ...operands] = expression as readonly Term[];
  if (Array.isArray(head) && operands.length === 0) return head;
  if (head === "const" && operands.length === 1) return [];
  const isKnown = CONNECTIVES.includes(head)
    ? operands.length > 0
    : typeof head === "string" && findFunction(head, operands.length, scope) !== undefined;
  return isKnown ? operands : error("badarg");
}
