/** Recognises the top-level statements that only define modules. They run at compile time, so other modules can use what they define. */

/**
 * At the top of a script or an evaluated text, a module's body has the variables that need no process, and in a script
 * also Logger. It runs before the lines around it, so it misses their effects.
 *
 * @difference Compilation
 */

import { type Ast, atomIn, type Call, isCall, splitOptions } from "../syntax/ast.ts";

const isCallOf = (ast: Ast, names: readonly string[]): ast is Call =>
  ast.kind === "call" && names.includes(ast.target as string);

const isPlainDefinition = (ast: Ast): ast is Call => isCallOf(ast, ["defmodule", "defprotocol", "defimpl"]);

export const statementsOf = (ast: Ast): readonly Ast[] => (isCall(ast, "__block__") ? ast.args : [ast]);

/** The statements in the branches of an `if`, a `for` or their like. */
function branchesOf(ast: Ast): readonly Ast[] {
  if (!isCallOf(ast, ["if", "unless", "for", "case", "cond"])) return [];
  const options = splitOptions(ast.args)[1];
  return [options.get("do"), options.get("else")]
    .flatMap((body) => (body?.kind === "list" ? body.items : (body ?? [])))
    .flatMap((body) => statementsOf(isCall(body, "->", 2) ? (body.args[1] as Ast) : body));
}

/** Such as `if Code.ensure_loaded?(Decimal) do defimpl … end`. */
export function isConditionalDefinition(ast: Ast): boolean {
  const statements = branchesOf(ast);
  const isPreparation = (one: Ast): boolean =>
    one.kind === "literal" || isCallOf(one, ["alias", "import", "require", "="]);
  return statements.some(isDefinition) && statements.every((one) => isDefinition(one) || isPreparation(one));
}

export function isDefinition(ast: Ast): boolean {
  return isPlainDefinition(ast) || isConditionalDefinition(ast);
}

/** Without `Elixir.`. */
export function writtenName(ast: Ast | undefined, outer: string | undefined): string | undefined {
  if (ast?.kind === "variable") return ast.name === "__MODULE__" ? outer : undefined;
  if (!isCall(ast, "__aliases__")) return atomIn(ast);
  return ast.args.map((segment) => writtenName(segment, outer)).join(".");
}

/** The modules that a statement may define, as far as their names are written out. */
export function modulesOf(ast: Ast, outer?: string): string[] {
  if (!isPlainDefinition(ast)) return branchesOf(ast).flatMap((inner) => modulesOf(inner, outer));
  const [[first], options] = splitOptions(ast.args);
  const written = writtenName(first, outer);
  if (ast.target === "defimpl") {
    const type = options.get("for");
    const types =
      type === undefined
        ? [outer]
        : (type.kind === "list" ? type.items : [type]).map((one) => writtenName(one, outer));
    return types.flatMap((one) => (one === undefined ? [] : `Elixir.${written}.${one}`));
  }
  if (!isCall(first, "__aliases__")) return written === undefined ? [] : [written];
  const name = outer === undefined || first.args[0]?.kind === "variable" ? written : `${outer}.${written}`;
  const body = options.get("do");
  return [`Elixir.${name}`, ...(body ? statementsOf(body) : []).flatMap((inner) => modulesOf(inner, name))];
}
