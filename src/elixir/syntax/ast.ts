/** Elixir's abstract syntax tree, in a form that is convenient in TypeScript. Macros see it as terms (`ast-terms.ts`). */

import type { Term } from "#beam/kernel/index.ts";
import type { Atom } from "../terms/kinds.ts";

/** The metadata of a node, without its line. */
export type Meta = Readonly<Record<string, Term>>;

/** An atom, number or binary, or any value that a macro or an attribute has put there. */
export interface Literal {
  readonly kind: "literal";
  readonly value: Term;
}

export interface ListNode {
  readonly kind: "list";
  readonly items: readonly Ast[];
}

export interface Variable {
  readonly kind: "variable";
  readonly name: string;
  /** Null in source text, and the quoting module for a variable from `quote`. */
  readonly context: Atom;
  readonly line: number;
  readonly meta?: Meta | undefined;
}

/** Also an operator, and a tuple of any size, whose target is `{}`. */
export interface Call {
  readonly kind: "call";
  readonly target: string | Ast;
  readonly args: readonly Ast[];
  /** 0 for a node without a place in the source. */
  readonly line: number;
  readonly meta?: Meta | undefined;
}

export type Ast = Literal | ListNode | Variable | Call;

export const literal = (value: Term): Literal => ({ kind: "literal", value });
export const list = (items: readonly Ast[]): ListNode => ({ kind: "list", items });
export const tuple = (...items: readonly Ast[]): Call => call("{}", items);
export const NIL = literal(null);
export const ANY: Variable = { kind: "variable", name: "_", context: null, line: 0 };

export function call(target: string | Ast, args: readonly Ast[], line = 0, meta?: Meta): Call {
  return { kind: "call", target, args, line, meta };
}

export function remote(module: string, name: string, args: readonly Ast[], line = 0): Call {
  return call(call(".", [literal(module), literal(name)], line), args, line);
}

export function block(statements: readonly Ast[]): Ast {
  const [only] = statements;
  const isAlone = only !== undefined && statements.length === 1 && !isCall(only, "unquote_splicing", 1);
  return isAlone ? only : call("__block__", statements);
}

export function keywords(pairs: Readonly<Record<string, Ast>>): ListNode {
  return list(Object.entries(pairs).map(([key, value]) => tuple(literal(key), value)));
}

export function arrow(patterns: readonly Ast[], body: Ast): Call {
  return call("->", [list(patterns), body]);
}

export function caseOf(subject: Ast, clauses: readonly Ast[], line: number): Call {
  return call("case", [subject, keywords({ do: list(clauses) })], line);
}

export function isCall<Target extends string>(
  ast: Ast | string | undefined,
  target: Target,
  arity?: number,
): ast is Call & { readonly target: Target } {
  if (typeof ast !== "object" || ast.kind !== "call" || ast.target !== target) return false;
  return arity === undefined || ast.args.length === arity;
}

/** An argument whose presence the caller has checked through the arity. */
export function argument({ args }: Call, index: number): Ast {
  return args[index] ?? NIL;
}

/** The atom, unless it is `nil`, `true` or `false`. */
export function atomIn(ast: Ast | undefined): string | undefined {
  return ast?.kind === "literal" && typeof ast.value === "string" ? ast.value : undefined;
}

/** Undefined unless the node is a literal keyword list. */
export function keywordsIn(ast: Ast | undefined): Map<string, Ast> | undefined {
  if (ast?.kind !== "list") return undefined;
  const pairs = new Map<string, Ast>();
  for (const item of ast.items) {
    if (!isCall(item, "{}", 2)) return undefined;
    const key = atomIn(item.args[0]);
    if (key === undefined) return undefined;
    if (!pairs.has(key)) pairs.set(key, argument(item, 1));
  }
  return pairs;
}

/** Takes the keyword lists off the end of the arguments: a call with options and a `do` block has two. */
export function splitOptions(args: readonly Ast[]): readonly [readonly Ast[], Map<string, Ast>] {
  const options = new Map<string, Ast>();
  let end = args.length;
  for (; end > 0; end--) {
    const pairs = keywordsIn(args[end - 1]);
    if (pairs === undefined) break;
    for (const [key, value] of pairs) options.set(key, value);
  }
  return [args.slice(0, end), options];
}

/** A copy with `change` applied to each direct child. */
export function mapChildren(ast: Ast, change: (child: Ast) => Ast): Ast {
  if (ast.kind === "list") return list(ast.items.map(change));
  if (ast.kind !== "call") return ast;
  const target = typeof ast.target === "string" ? ast.target : change(ast.target);
  return call(target, ast.args.map(change), ast.line, ast.meta);
}
