/** Converts between the compiler's syntax tree and the quoted expressions that macros take and return. */

import type { Term } from "#beam/kernel/index.ts";
import { atomName, isAtom, isList, isTuple, type Tuple } from "../terms/kinds.ts";
import { collectItems, itemsOf, listOf } from "../terms/lists.ts";
import { type Ast, call, isCall, list, literal, type Meta, tuple } from "./ast.ts";

export function toTerm(ast: Ast): Term {
  switch (ast.kind) {
    case "literal":
      return ast.value;
    case "list":
      return listOf(ast.items.map(toTerm));
    case "variable":
      return [ast.name, metaTerm(ast.line, ast.meta), ast.context];
    case "call": {
      const args = ast.args.map(toTerm);
      if (isCall(ast, "{}", 2)) return args;
      const target = typeof ast.target === "string" ? ast.target : toTerm(ast.target);
      return [target, metaTerm(ast.line, ast.meta), listOf(args)];
    }
  }
}

function metaTerm(line: number, meta: Meta | undefined): Term {
  const pairs: Term[] = meta === undefined ? [] : Object.entries(meta);
  return listOf(line === 0 ? pairs : [...pairs, ["line", line]]);
}

/** Where a macro was expanded. */
export interface Expansion {
  /** For nodes that have none. */
  readonly line: number;
  /** The variables that this module quoted get the counter, which keeps them apart from those of other expansions. */
  readonly module?: string;
  readonly counter?: number;
  readonly refuse: (invalid: Term) => never;
}

export function fromTerm(term: Term, expansion: Expansion): Ast {
  const convert = (item: Term): Ast => fromTerm(item, expansion);
  if (isList(term)) {
    const items: Term[] = [];
    return isList(collectItems(term, items)) ? list(items.map(convert)) : expansion.refuse(term);
  }
  if (!isTuple(term)) return literal(term);
  if (term.length === 2) return tuple(...term.map(convert));
  const [target, metaList, rest] = term;
  const pairs = term.length === 3 ? itemsOf(metaList) : undefined;
  if (pairs === undefined || !pairs.every(isTuple)) return expansion.refuse(term);
  const { line: given, ...meta } = Object.fromEntries((pairs as Tuple[]).toReversed() as [string, Term][]);
  const line = typeof given === "number" && given > 0 ? given : expansion.line;
  if (isAtom(target) && isAtom(rest)) {
    if (rest === expansion.module) meta["counter"] ??= expansion.counter;
    return { kind: "variable", name: atomName(target), context: rest, line, meta };
  }
  const args = itemsOf(rest) ?? expansion.refuse(term);
  return call(isAtom(target) ? atomName(target) : convert(target), args.map(convert), line, meta);
}
