/** Finds clauses that come after one which matches everything. */

import { type Ast, isCall } from "../syntax/ast.ts";
import type { Lint } from "./linter.ts";

export interface ClauseHead {
  readonly patterns: readonly Ast[];
  readonly guard: Ast | undefined;
  /** The clause's body; undefined for a function head that only gives defaults. */
  readonly body: Ast | undefined;
  readonly line: number;
}

export interface UnreachableClause extends Lint {
  readonly lastLine: number;
}

function lastLineOf(ast: Ast | undefined): number {
  if (ast === undefined || ast.kind === "literal") return 0;
  const children = ast.kind === "variable" ? [] : ast.kind === "list" ? ast.items : ast.args;
  return children.reduce((last, child) => Math.max(last, lastLineOf(child)), "line" in ast ? ast.line : 0);
}

/** The variable names in a pattern that consists only of variables, such as `a = b`; undefined for any other pattern. */
function namesIn(pattern: Ast): readonly string[] | undefined {
  if (pattern.kind === "variable") return /^__[A-Z]+__$/.test(pattern.name) ? undefined : [pattern.name];
  const [left, right] = isCall(pattern, "=", 2) ? pattern.args.map(namesIn) : [];
  return left && right && [...left, ...right];
}

/** Whether the clause matches any arguments: it has no guard, and only variables. A repeated variable would require equal values. */
function matchesEverything({ patterns, guard }: ClauseHead): boolean {
  const names = patterns
    .flatMap<string | undefined>((pattern) => namesIn(pattern) ?? [undefined])
    .filter((name) => name !== "_");
  return guard === undefined && !names.includes(undefined) && new Set(names).size === names.length;
}

/** The clauses after the first catch-all one. They must be on a later line, because all clauses that a macro generates share one line. */
export function unreachableClauses(all: readonly ClauseHead[], subject: string): UnreachableClause[] {
  const clauses = all.filter(({ body }) => body !== undefined);
  const index = clauses.findIndex(matchesEverything);
  const first = clauses[index]?.line ?? 0;
  if (first === 0) return [];
  const message = `${subject} cannot match because a previous clause at line ${first} always matches`;
  return clauses
    .slice(index + 1)
    .flatMap(({ line, body }) => (line > first ? { line, message, lastLine: lastLineOf(body) } : []));
}

/** Drops the warnings that lie inside another unreachable clause, because Elixir does not report those. */
export function outermost(clauses: readonly UnreachableClause[]): Lint[] {
  const isInside = (line: number): boolean =>
    clauses.some((outer) => outer.line < line && line <= outer.lastLine);
  return clauses.flatMap(({ line, message }) => (isInside(line) ? [] : { line, message }));
}
