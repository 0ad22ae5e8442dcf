/** Runs module bodies: definitions, attributes, `use`, and the loading of a module when it is first named. */

import type { Term } from "#beam/kernel/index.ts";
import { addAlias, compileDirective } from "../compiler/directives.ts";
import { fill, withHoles } from "../compiler/quote.ts";
import type { ProjectFile } from "../project/bundle.ts";
import { raiseMessage } from "../runtime/errors.ts";
import {
  type Ast,
  argument,
  atomIn,
  type Call,
  call,
  isCall,
  keywordsIn,
  list,
  literal,
  NIL,
  remote,
} from "../syntax/ast.ts";
import { fromTerm } from "../syntax/ast-terms.ts";
import { isBinary, isTuple, type Tuple } from "../terms/kinds.ts";
import { cons, EMPTY, itemsOf } from "../terms/lists.ts";
import type { Entry } from "../terms/map-entries.ts";
import { mapOf } from "../terms/maps.ts";
import { defineChildSpec } from "./child-specs.ts";
import type { Form } from "./control.ts";
import {
  type Env,
  type Evaluation,
  evaluate,
  inner,
  isUsersError,
  locate,
  newModule,
  TOP_LEVEL,
  topLevelOf,
  type UserFunction,
  type UserModule,
} from "./evaluation.ts";
import { invoke } from "./functions.ts";

/** A clause is matched in a copy of it. */
const NO_VARIABLES = new Map<string, Term>();
const DEFINITION_STEPS = 10;
const IGNORED_ATTRIBUTES = /^(spec|typep?|opaque|(macro)?callback|(module|type)?doc|impl|derive|dialyzer)$/;

export function astOfTerm(term: Term, line: number, origin: { module?: string; counter?: number } = {}): Ast {
  return fromTerm(term, {
    ...origin,
    line,
    refuse: () => raiseMessage("ArgumentError", "invalid quoted expression"),
  });
}

/** An error in one statement of a module or a configuration file does not concern the others. */
function runStatements(statements: readonly Ast[], env: Env): void {
  for (const statement of statements)
    try {
      evaluate(statement, env);
    } catch (thrown) {
      env.run.notes.add(`${env.run.fail(thrown)}. This statement was skipped.`);
    }
}

function runBody(name: string, body: Ast, outer: Env): void {
  const { run } = outer;
  const { place } = run;
  const module = newModule(name, outer.module.source);
  const scope = outer.scope.child({ module: { name, functions: new Map() } });
  const env: Env = { run, module, scope, imports: outer.imports, variables: new Map(outer.variables) };
  run.pending.delete(name);
  run.modules.set(name, module);
  runStatements(isCall(body, "__block__") ? body.args : [body], env);
  const hooks = (itemsOf(module.attributes.get("before_compile")) ?? []).toReversed().map((hook) => {
    const [target, macro] = (isTuple(hook) ? hook : [hook, "__before_compile__"]) as [string, string];
    return remote(target, macro, [literal({ __struct__: "Elixir.Macro.Env", module: name })]);
  });
  runStatements(hooks, env);
  run.place = place;
}

/** The body runs when the module is first needed. */
const defmodule: Form = (node, env) => {
  const source = argument(node, 0);
  const first = isCall(source, "__aliases__") ? atomIn(source.args[0]) : undefined;
  if (first !== undefined && first !== "Elixir" && env.module.name !== TOP_LEVEL) {
    env.scope = env.scope.child();
    addAlias(env.scope, first, `${env.module.name}.${first}`, source);
  }
  const name = evaluate(source, env);
  const outer = inner(env);
  if (typeof name === "string" && !env.run.modules.has(name))
    env.run.pending.set(name, () => runBody(name, keywordsIn(node.args[1])?.get("do") ?? NIL, outer));
  return name;
};

/** Registers the file's modules, and returns its top level. Throws a `CompileError`. */
export function loadFile(run: Evaluation, source: ProjectFile): Env {
  const env = topLevelOf(run, source);
  const statements = run.sources.statementsOf(source);
  run.loadedFiles.add(source);
  runStatements(statements, env);
  return env;
}

export function findModule(run: Evaluation, name: Term): UserModule | undefined {
  if (typeof name !== "string") return undefined;
  if (run.modules.has(name)) return run.modules.get(name);
  const { place } = run;
  for (const source of run.sources.filesFor(name))
    if (!run.pending.has(name) && !run.loadedFiles.has(source)) loadFile(run, source);
  const parts = name.split(".");
  // The modules around a nested one define it.
  for (let length = 1; length <= parts.length; length++)
    if (length === parts.length || (!run.pending.has(name) && run.sources.filesFor(name).length > 0))
      run.pending.get(parts.slice(0, length).join("."))?.();
  run.place = place;
  return run.modules.get(name);
}

const TEMPLATES = new WeakMap<Call, readonly [Ast, readonly Ast[]]>();

function withFragments(node: Call, env: Env): Call {
  if (!TEMPLATES.has(node)) {
    const found: Ast[] = [];
    TEMPLATES.set(node, [withHoles(node, found), found]);
  }
  const [template, holes] = TEMPLATES.get(node) as readonly [Ast, readonly Ast[]];
  if (holes.length === 0) return node;
  return astOfTerm(
    fill(
      template,
      holes.map((hole) => evaluate(hole, env)),
    ),
    node.line,
  ) as Call;
}

function defineDefaults(name: string, parameters: readonly Ast[], isMacro: boolean, env: Env): void {
  const { functions } = env.module;
  const optional: Ast[] = parameters.filter((one) => isCall(one, "\\\\", 2));
  for (let given = 0; given < optional.length; given++) {
    const run = (args: Tuple): Term => {
      const rest = [...args];
      const all = parameters.map((one) =>
        optional.indexOf(one) >= given ? evaluate(argument(one as Call, 1), inner(env)) : rest.shift(),
      );
      return invoke(env.run, functions.get(`${name}/${all.length}`) as UserFunction, name, all);
    };
    functions.set(`${name}/${parameters.length - optional.length + given}`, { isMacro, clauses: [], run });
  }
}

const define: Form = (written, outer) => {
  const node = withFragments(written, outer);
  const first = argument(node, 0);
  const [head, guard] = isCall(first, "when", 2) ? first.args : [first];
  const name = head?.kind === "call" ? head.target : head?.kind === "variable" ? head.name : undefined;
  if (typeof name !== "string") return null;
  const parameters = head?.kind === "call" ? head.args : [];
  const { functions, attributes } = outer.module;
  const key = `${name}/${parameters.length}`;
  const earlier = functions.get(key);
  const isMacro = String(node.target).startsWith("defmacro");
  const isNew = earlier === undefined || earlier.isOverridable === true || earlier.run !== undefined;
  const own = isNew ? { isMacro, clauses: [], overridden: earlier } : earlier;
  const { run, module, scope, imports } = outer;
  const { line } = node;
  const env: Env = { run, module, scope, imports, variables: NO_VARIABLES, function: { attributes, own } };
  run.spend(DEFINITION_STEPS);
  const patterns = parameters.map((one) => (isCall(one, "\\\\", 2) ? argument(one, 0) : one));
  const blocks = keywordsIn(node.args[1]);
  const body = blocks?.size === 1 ? blocks.get("do") : blocks && call("try", [argument(node, 1)], node.line);
  if (String(node.target).startsWith("defguard"))
    own.clauses.push({ patterns, guard: undefined, body: guard ?? NIL, env, line });
  else if (body !== undefined) own.clauses.push({ patterns, guard, body, env, line });
  functions.set(key, own);
  defineDefaults(name, parameters, isMacro, env);
  return [name, parameters.length];
};

export function putAttribute(module: UserModule, name: string, value: Term): Term {
  const stored = module.accumulating.has(name) ? cons(value, module.attributes.get(name) ?? EMPTY) : value;
  module.attributes = new Map(module.attributes).set(name, stored);
  if (name === "behaviour") module.behaviours.add(value);
  return "ok";
}

const attribute: Form = (node, env) => {
  const target = argument(node, 0);
  const name = target.kind === "variable" ? target.name : String((target as Call).target);
  const [given] = target.kind === "call" ? target.args : [];
  if (given === undefined) {
    const value = (env.function ?? env.module).attributes.get(name);
    // A library's `use`, or the part of a module that was not pasted, may have set it.
    return value === undefined ? env.run.assumptions.setting(`@${name}`) : value;
  }
  if (IGNORED_ATTRIBUTES.test(name)) return "ok";
  try {
    return putAttribute(env.module, name, evaluate(given, env));
  } catch (thrown) {
    if (!isUsersError(thrown)) throw thrown;
    locate(env, node.line);
    return putAttribute(env.module, name, env.run.unknown(`@${name}`));
  }
};

const use: Form = (node, env) => {
  const name = evaluate(argument(node, 0), env);
  const options = node.args[1] ?? list([]);
  env.module.behaviours.add(name);
  if (env.run.findModule(name)?.functions.has("__using__/1"))
    return evaluate(remote(name as string, "__using__", [options], node.line), env);
  defineChildSpec(env, name, () => evaluate(options, env));
  return name;
};

const directive: Form = (node, env) => {
  const [target] = node.args;
  if (node.target === "alias" || keywordsIn(node.args[1])?.has("as")) {
    env.scope = env.scope.child();
    compileDirective({ ...node, target: "alias" }, env.scope);
  }
  const module = node.target === "import" && target !== undefined ? evaluate(target, env) : undefined;
  if (typeof module === "string") env.imports = [module, ...env.imports];
  return null;
};

const defstruct: Form = (node, env) => {
  const { module } = env;
  const fields = (itemsOf(evaluate(argument(node, 0), env)) ?? []).map((one) =>
    isTuple(one) ? one : [one, null],
  );
  const marks = node.target === "defexception" ? [["__exception__", true]] : [];
  const entries = [...fields, ...marks, ["__struct__", module.name]] as Entry[];
  module.struct = mapOf(entries);
  const run = ([given]: Tuple): Term =>
    mapOf([...entries, ...((isBinary(given) ? [["message", given]] : (itemsOf(given) ?? [])) as Entry[])]);
  module.functions.set("__struct__/0", { isMacro: false, clauses: [], run });
  if (marks.length > 0) module.functions.set("exception/1", { isMacro: false, clauses: [], run });
  return module.struct;
};

const defoverridable: Form = (node, env) => {
  const keys = itemsOf(evaluate(argument(node, 0), env))?.map((pair) => (pair as Tuple).join("/"));
  for (const [key, own] of env.module.functions) if (keys?.includes(key) ?? true) own.isOverridable = true;
  return "ok";
};

export const MODULE_FORMS: Readonly<Record<string, Form>> = {
  ...Object.fromEntries(
    ["def", "defp", "defmacro", "defmacrop", "defguard", "defguardp"].map((kind) => [kind, define]),
  ),
  defmodule,
  defstruct,
  defexception: defstruct,
  defoverridable,
  defprotocol: () => null,
  defimpl: () => null,
  "@": attribute,
  use,
  alias: directive,
  import: directive,
  require: directive,
};
