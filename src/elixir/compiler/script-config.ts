/**
 * A script's modules are compiled before it runs, yet `Application.compile_env` must see what the lines above them have
 * configured. So those calls are also made at compile time.
 */

/**
 * In a script, `Application.compile_env` sees only literal `put_env` calls at its top.
 *
 * @difference Compilation
 */

import { type Ast, type Call, literal, remote } from "../syntax/ast.ts";
import { remoteTarget } from "./expand.ts";
import { evaluate } from "./modules.ts";
import type { Scope } from "./scope.ts";

const APPLICATION = "Elixir.Application";
const CHANGES = ["put_env", "put_all_env", "delete_env"];
const DATA_FORMS: readonly unknown[] = [
  "{}",
  "%{}",
  "__aliases__",
  "<<>>",
  "-",
  "+",
  "*",
  "sigil_c",
  "sigil_w",
];

/** Stands for a value that only the run knows. Reading it raises. */
const RUN_TIME_VALUE = literal("$run_time_value");

function isData(ast: Ast): boolean {
  if (ast.kind === "list") return ast.items.every(isData);
  return ast.kind === "call"
    ? DATA_FORMS.includes(ast.target) && ast.args.every(isData)
    : ast.kind === "literal";
}

/** `node` is a call at the top level of a script. */
export function configureAtCompileTime(node: Call, scope: Scope): void {
  const [module, name = ""] = remoteTarget(node, scope) ?? [];
  if (module !== APPLICATION || !CHANGES.includes(name)) return;
  const place = node.args.slice(0, 2);
  if (node.args.every(isData)) evaluate(node, scope, []);
  else if (name === "put_env" && place.every(isData))
    evaluate(remote(APPLICATION, name, [...place, RUN_TIME_VALUE], node.line), scope, []);
}
