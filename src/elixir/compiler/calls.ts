/** Compiles calls of functions, and captures with `&`. */

/**
 * In a script, `Application.compile_env` sees only literal `put_env` calls at its top.
 *
 * @difference Compilation
 */

import type { Term } from "#beam/kernel/index.ts";
import { canFail } from "../natives/failed-calls.ts";
import { callRemote, codeOf, externalFun } from "../runtime/closures.ts";
import { realKindOf } from "../runtime/elixir-modules.ts";
import { elixirText } from "../runtime/execution.ts";
import { activeProgram, type Definition, findExported, isLibraryModule, linkTo } from "../runtime/modules.ts";
import { withFailedCall } from "../runtime/stack-trace.ts";
import {
  type Ast,
  argument,
  arrow,
  type Call,
  call,
  isCall,
  literal,
  mapChildren,
  remote,
  remote as remoteCall,
  type Variable,
} from "../syntax/ast.ts";
import { toTerm } from "../syntax/ast-terms.ts";
import { isSmall, moduleText } from "../terms/kinds.ts";
import { EMPTY } from "../terms/lists.ts";
import type { Operand } from "./builder.ts";
import { type Clause, compileFn, raiseError } from "./clauses.ts";
import { isMacro, remoteTarget, resolve } from "./expand.ts";
import { readField } from "./map-syntax.ts";
import { evaluate } from "./modules.ts";
import { KERNEL, RETURNED, type Scope } from "./scope.ts";

function finishCall(code: string, node: Call, scope: Scope, isTail: boolean): Operand {
  if (scope.context === "guard") scope.fail("cannot invoke this function inside a guard", node.line);
  scope.locate(node.line);
  if (!isTail) {
    const caller = scope.unit.prefix === "" ? undefined : scope.stackEntry(node.line || scope.line);
    return scope.builder.call(code, { caller });
  }
  scope.builder.add({ kind: "exit", code: `return ${code}` });
  return RETURNED;
}

function noteReference(
  [module, name]: readonly [string, string],
  arity: number,
  scope: Scope,
  line: number,
): void {
  const key = `${name}/${arity}`;
  const { file, references } = scope.unit;
  references.push({ module, key, file, line: line || scope.line, message: `${moduleText(module)}.${key}` });
}

function noteCompilerUse(module: string, name: string, scope: Scope): void {
  const isCompiler =
    module === "Elixir.Config.Reader" ||
    (module === "Elixir.EEx" && name.startsWith("eval_")) ||
    ((module === "Elixir.Code" || module === "Elixir.Module") &&
      /^(eval_|compile_|create$|require_file$)/.test(name));
  if (isCompiler && scope.unit.prefix !== "") activeProgram().mayChange = true;
}

export const runsProgram = (module: string, name: string): boolean =>
  (module === "Elixir.System" || module === "os") && (name === "cmd" || name === "find_executable");

/** Of all programs, the library can run only `epmd`, so any other is known to be unsupported before the run. */
function noteCommand({ module, name, arity }: Definition, node: Call, scope: Scope): void {
  if (
    !runsProgram(module, name) ||
    elixirText("Elixir.Macro", "to_string", [toTerm(argument(node, 0))]).includes("epmd")
  )
    return;
  noteReference([module, name], arity, scope, node.line);
}

/** Code for the stack trace entry of a failed native function. If no trace shows it, that is the library's function around it. */
function failedEntry(
  { module, name, bare }: Definition,
  args: readonly Operand[],
  scope: Scope,
): string | undefined {
  const { builder } = scope;
  if (scope.context === "guard" || !canFail(module, name)) return undefined;
  if (bare !== undefined) return builder.apply(bare.describe, `[${args.join(",")}]`);
  const around = scope.unit.prefix === "" ? scope.function?.definition : undefined;
  // ExUnit leaves its own functions out of a failure's trace.
  if (around === undefined || around.module.startsWith("Elixir.ExUnit")) return undefined;
  const isReal = realKindOf(around.module, `${around.name}/${around.arity}`) === "function";
  return isReal ? builder.use([around.module, around.name, around.arity, EMPTY]) : undefined;
}

/** The `catch` stands at the call, so that an engine can still inline the function. */
function callNative(definition: Definition, args: readonly Operand[], scope: Scope): Operand {
  const { builder } = scope;
  const code = builder.apply((definition.bare ?? definition).run, ...args);
  const entry = failedEntry(definition, args, scope);
  if (entry === undefined) return builder.assign(code);
  const target = builder.variable();
  const named = builder.apply(withFailedCall, "e", entry);
  builder.add({ kind: "code", code: `try{${target}=${code}}catch(e){throw ${named}}` });
  return target;
}

export function callDefinition(definition: Definition, node: Call, scope: Scope, isTail: boolean): Operand {
  const { builder } = scope;
  const args = scope.values(node.args);
  const { module, name, arity, native } = definition;
  noteCompilerUse(module, name, scope);
  noteCommand(definition, node, scope);
  scope.linter?.noteCall(scope.function?.definition, definition);
  if (scope.context === "guard" && native !== "guard")
    scope.fail(`cannot invoke ${moduleText(module)}.${name}/${arity} inside a guard`, node.line);
  if (native !== undefined) {
    scope.locate(node.line);
    return callNative(definition, args, scope);
  }
  // A console may redefine a module of the user's, and a call with the module's name then reaches the new code.
  const isLocal =
    module === scope.module?.name && (typeof node.target === "string" || scope.unit.prefix === "");
  if (isTail && isLocal && definition === scope.function?.definition && builder.outer === undefined) {
    scope.locate(node.line);
    builder.add({ kind: "repeat", args });
    return RETURNED;
  }
  const target = isLocal ? definition : linkTo(module, name, arity);
  return finishCall(`${builder.use(target)}.run(${args.join(",")})`, node, scope, isTail);
}

/** `and` and `or`, whose right side is in tail position. */
function shortCircuit(operator: "and" | "or", node: Call, scope: Scope, isTail: boolean): Operand {
  const { builder } = scope;
  const result = builder.assign(scope.value(argument(node, 0)));
  builder.when(`typeof ${result}!=="boolean"`, () =>
    raiseError(`["badbool","${operator}",${result}]`, scope, node.line),
  );
  builder.when(`${result}===${operator === "and"}`, () => {
    if (isTail) scope.child().tail(argument(node, 1));
    else builder.assign(scope.child().value(argument(node, 1)), result);
  });
  return result;
}

/** Whether the library may have only some of the module's functions. */
const isPartial = (module: string): boolean =>
  isLibraryModule(module) && !/^Elixir\.(Kernel|Bitwise|ExUnit|IEx|MABEAM)\b/.test(module);

export function compileCall(node: Call, scope: Scope, isTail: boolean): Operand {
  const { builder } = scope;
  const { target, args, line } = node;
  if (scope.isTopLevel) configureAtCompileTime(node, scope);
  const definition = resolve(node, scope);
  if (definition !== undefined) return callDefinition(definition, node, scope, isTail);
  if (typeof target === "string") {
    if (scope.unit.isTrial === true) return `[${scope.values(args).join(",")}]`;
    const key = `${target}/${args.length}`;
    const mayBeImported =
      scope.failedImport !== undefined ||
      scope.imports.some(({ module }) => isPartial(module) && realKindOf(module, key) !== "absent");
    return mayBeImported
      ? scope.unsupported(`the imported function ${key}`, line)
      : scope.fail(`undefined function ${key}`, line);
  }
  const remote = remoteTarget(node, scope);
  if (remote?.[0] === "erlang" && (remote[1] === "andalso" || remote[1] === "orelse"))
    return shortCircuit(remote[1] === "andalso" ? "and" : "or", node, scope, isTail);
  if (remote !== undefined) {
    noteReference(remote, args.length, scope, line);
    return finishCall(
      `${builder.use(linkTo(...remote, args.length))}.run(${scope.values(args).join(",")})`,
      node,
      scope,
      isTail,
    );
  }
  if (!isCall(target, ".")) return scope.fail("invalid call", line);
  const name = target.args[1] && toTerm(target.args[1]);
  if (name !== undefined && node.meta?.["no_parens"] === true)
    return readField(argument(target, 0), name, scope, line);
  const left = builder.named(scope.value(argument(target, 0)));
  const values = scope.values(args);
  const code =
    name === undefined
      ? `${builder.apply(codeOf, left, args.length)}(${[`${left}?.env`, ...values].join(",")})`
      : builder.apply(callRemote, left, builder.constant(name), `[${values.join(",")}]`);
  return finishCall(code, node, scope, isTail);
}

const LOCAL_CAPTURES = new WeakMap<Definition, Term>();

/** Two captures of a local function are equal. The library's are not shared, since it is compiled in any order. */
function sharedCapture(
  clause: Clause & { body: Call },
  definition: Definition | undefined,
  scope: Scope,
): Operand {
  const compile = (): Operand => compileFn([clause], scope, clause.body.line, { isAnonymous: false });
  if (definition === undefined || isMacro(definition) || scope.unit.prefix === "") return compile();
  scope.linter?.noteCall(scope.function?.definition, definition);
  if (!LOCAL_CAPTURES.has(definition))
    LOCAL_CAPTURES.set(definition, scope.builder.valuesOf([compile()])?.[0]);
  return scope.builder.constant(LOCAL_CAPTURES.get(definition));
}

/** `&name/2` and `&Module.name/2`; undefined for any other capture. */
function captureByName(body: Ast, scope: Scope): Operand | undefined {
  const [left, right] = isCall(body, "/", 2) ? body.args : [];
  const arity = right?.kind === "literal" && isSmall(right.value) ? right.value : undefined;
  const isRemote = left?.kind === "call" && isCall(left.target, ".", 2) && left.args.length === 0;
  if (arity === undefined || !(left?.kind === "variable" || isRemote) || (isRemote && hasPlaceholder(left)))
    return undefined;
  const parameters = Array.from({ length: arity }, () => scope.fresh());
  const called = call(
    left.kind === "call" ? left.target : (left as Variable).name,
    parameters,
    (left as Call).line,
  );
  const definition = resolve(called, scope);
  const isImported = definition !== undefined && definition.module !== scope.module?.name;
  const remote =
    remoteTarget(called, scope) ?? (isImported ? ([definition.module, definition.name] as const) : undefined);
  if (remote === undefined && isCall(called.target, ".", 2))
    return scope.value(
      remoteCall("erlang", "make_fun", [...called.target.args, literal(arity)], called.line),
    );
  if (remote === undefined || isMacro(definition))
    return sharedCapture({ patterns: parameters, guard: undefined, body: called }, definition, scope);
  noteReference(remote, arity, scope, called.line);
  noteCompilerUse(...remote, scope);
  // Elixir compiles these to Erlang's functions of the same name.
  const isErlang =
    remote[0] === KERNEL && remote[1] !== "is_map_key" && findExported("erlang", remote[1], arity);
  return scope.builder.constant(externalFun(isErlang ? "erlang" : remote[0], remote[1], arity));
}

function hasPlaceholder(ast: Ast): boolean {
  if (ast.kind !== "call") return false;
  return (
    isCall(ast, "&", 1) ||
    [ast.target, ...ast.args].some((child) => typeof child !== "string" && hasPlaceholder(child))
  );
}

export function compileCapture(node: Call, scope: Scope): Operand {
  const body = argument(node, 0);
  const byName = captureByName(body, scope);
  if (byName !== undefined) return byName;
  const parameters: Variable[] = [];
  const replace = (ast: Ast): Ast => {
    if (!isCall(ast, "&", 1)) return mapChildren(ast, replace);
    const position = toTerm(argument(ast, 0));
    if (!isSmall(position) || position < 1 || position > 255)
      scope.fail("nested captures are not allowed", node.line);
    parameters[position - 1] ??= scope.fresh();
    return parameters[position - 1] as Variable;
  };
  const replaced = replace(body);
  if (parameters.length === 0 || Object.keys(parameters).length < parameters.length)
    scope.fail(
      "invalid args for &, expected &Mod.fun/arity, &fun/arity or an expression with &1, &2 … and none left out",
      node.line,
    );
  return scope.value(call("fn", [arrow(parameters, replaced)], node.line));
}

// A script's modules are compiled before it runs, yet `Application.compile_env` must see what the lines above them have
// configured. So those calls are also made at compile time.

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
function configureAtCompileTime(node: Call, scope: Scope): void {
  const [module, name = ""] = remoteTarget(node, scope) ?? [];
  if (module !== APPLICATION || !CHANGES.includes(name)) return;
  const place = node.args.slice(0, 2);
  if (node.args.every(isData)) evaluate(node, scope, []);
  else if (name === "put_env" && place.every(isData))
    evaluate(remote(APPLICATION, name, [...place, RUN_TIME_VALUE], node.line), scope, []);
}
