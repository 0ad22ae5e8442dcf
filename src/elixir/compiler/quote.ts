/** Compiles `quote`, and the `unquote` fragments of a definition, to a template whose holes are filled at run time. */

/**
 * `quote` ignores `:line`, `:location` and `:generated`.
 *
 * @difference Compilation
 */

import type { Term } from "#beam/kernel/index.ts";
import { raiseMessage } from "../runtime/errors.ts";
import {
  ANY,
  type Ast,
  argument,
  atomIn,
  type Call,
  call,
  isCall,
  keywordsIn,
  list,
  literal,
  type Meta,
  mapChildren,
  splitOptions,
} from "../syntax/ast.ts";
import { toTerm } from "../syntax/ast-terms.ts";
import type { Tuple } from "../terms/kinds.ts";
import { itemsOf, listOf } from "../terms/lists.ts";
import type { Operand } from "./builder.ts";
import { expand, findImported, SPECIAL_FORMS } from "./expand.ts";
import type { Scope } from "./scope.ts";

/** Targets that no source text can have. Their argument is the index of a value. */
const HOLE = " unquote";
const SPLICE = " unquote_splicing";
const IMPORTED_ARITIES = [0, 1, 2, 3, 4, 5];

/** Replaces each `unquote` with a hole and adds its expression to `holes`. Those of a nested `quote` stay. */
export function withHoles(ast: Ast, holes: Ast[]): Ast {
  const hole = (target: string, expression: Ast): Ast => call(target, [literal(holes.push(expression) - 1)]);
  if (isCall(ast, "unquote", 1)) return hole(HOLE, argument(ast, 0));
  if (isCall(ast, "unquote_splicing", 1)) return hole(SPLICE, argument(ast, 0));
  if (isCall(ast, "quote") && ast.args.length > 0)
    return {
      ...ast,
      args: [
        ...ast.args.slice(0, -1).map((options) => withHoles(options, holes)),
        argument(ast, ast.args.length - 1),
      ],
    };
  const dot = (node: Ast | string): Ast | undefined => {
    if (typeof node === "string" || node.kind !== "call" || node.args.length !== 1) return undefined;
    if (!isCall(node.target, ".", 2) || atomIn(node.target.args[1]) !== "unquote") return undefined;
    return call(".", [withHoles(argument(node.target, 0), holes), hole(HOLE, argument(node, 0))], node.line);
  };
  if (ast.kind === "call") {
    // `Module.unquote(name)(args)` and `map.unquote(key)`.
    const called = dot(ast.target);
    if (called !== undefined)
      return call(
        called,
        ast.args.map((arg) => withHoles(arg, holes)),
        ast.line,
      );
    const field = dot(ast);
    if (field !== undefined) return call(field, [], ast.line, { no_parens: true });
  }
  return mapChildren(ast, (child) => withHoles(child, holes));
}

export function fill(template: Ast, values: Tuple): Term {
  const valueFor = (hole: Call): Term => values[toTerm(argument(hole, 0)) as number];
  const all = (items: readonly Ast[]): Ast[] =>
    items.flatMap((item) => {
      if (!isCall(item, SPLICE)) return one(item);
      const spliced = itemsOf(valueFor(item));
      return (
        spliced?.map(literal) ??
        raiseMessage("ArgumentError", "expected a list with quoted expressions in unquote_splicing/1")
      );
    });
  const one = (ast: Ast): Ast => {
    if (ast.kind === "list") return list(all(ast.items));
    if (ast.kind !== "call") return ast;
    if (ast.target === HOLE) return literal(valueFor(ast));
    if (ast.target === SPLICE) return call("__block__", all([ast]));
    return {
      ...ast,
      target: typeof ast.target === "string" ? ast.target : one(ast.target),
      args: all(ast.args),
    };
  };
  return toTerm(one(template));
}

/** Gives variables the quoting module as their context, and fixes what aliases and imported names refer to. */
function hygienic(ast: Ast, context: string, scope: Scope): Ast {
  if (ast.kind === "variable") return { ...ast, line: 0, context: ast.context ?? context };
  const inner = mapChildren(ast, (child) => hygienic(child, context, scope));
  if (inner.kind !== "call") return inner;
  return { ...inner, line: 0, meta: { ...inner.meta, ...metaFor(inner, context, scope) } };
}

function metaFor(node: Call, context: string, scope: Scope): Meta {
  const { target, args } = node;
  if (target === "__aliases__") {
    const first = atomIn(args[0]);
    const isAliased =
      first !== undefined && scope.aliases.has(first) && args.every(({ kind }) => kind === "literal");
    return isAliased ? { alias: toTerm(expand(node, scope)) } : { alias: false };
  }
  if (typeof target !== "string" || SPECIAL_FORMS.has(target)) return {};
  const imports = IMPORTED_ARITIES.flatMap((arity) => {
    const definition = findImported(scope, `${target}/${arity}`);
    return definition === undefined ? [] : [[arity, definition.module]];
  });
  return imports.length === 0 ? {} : { context, imports: listOf(imports) };
}

/** The template of a `quote`, and the expressions whose values `fill` puts into it. */
export function quoteTemplate(node: Call, scope: Scope): readonly [Ast, readonly Ast[]] {
  const options = splitOptions(node.args)[1];
  const body = options.get("do") ?? scope.fail('missing :do option in "quote"', node.line);
  // These options are not compiled, but they may use variables.
  if (["line", "file", "context"].some((name) => (options.get(name)?.kind ?? "literal") !== "literal"))
    scope.markVariablesUsed();
  const binding = options.get("bind_quoted");
  const bound =
    binding &&
    (keywordsIn(expand(binding, scope)) ??
      scope.fail("invalid :bind_quoted for quote, expected a keyword list of variable names", node.line));
  const given = options.get("unquote");
  const unquotes = given?.kind === "literal" ? given.value === true : bound === undefined;
  const context =
    atomIn(expand(options.get("context") ?? literal(null), scope)) ?? scope.module?.name ?? "Elixir";
  const holes: Ast[] = [];
  const assignments = [...(bound ?? [])].map(([name, value]) =>
    call("=", [{ ...ANY, name }, withHoles(call("unquote", [value]), holes)]),
  );
  const main = unquotes ? withHoles(body, holes) : body;
  const template = hygienic(
    bound === undefined ? main : call("__block__", [...assignments, main]),
    context,
    scope,
  );
  return [template, holes];
}

export function compileQuote(node: Call, scope: Scope): Operand {
  const { builder } = scope;
  const [template, holes] = quoteTemplate(node, scope);
  if (holes.length === 0) return builder.constant(toTerm(template));
  return builder.assign(builder.apply(fill, builder.use(template), `[${scope.values(holes).join(",")}]`));
}

/** In a pattern, a `quote` stands for the term that it makes. */
export function quotedPattern(node: Call, scope: Scope): Ast {
  const [template, holes] = quoteTemplate(node, scope);
  if (holes.length > 0)
    scope.fail("unquote is not allowed when quote is used inside a pattern or guard", node.line);
  return literal(toTerm(template));
}
