/** `defmodule` and `def`. A module's body is compiled and run at compile time, and each `def` in it adds a clause. */

import type { Term } from "#beam/kernel/index.ts";
import { Linter } from "../lints/linter.ts";
import {
  applyBodyChanges,
  type BodyChange,
  noteBodyChange,
  recordingBodyChanges,
} from "../natives/settings.ts";
import { isTestModule, queueTestModule } from "../natives/test-queue.ts";
import { inspected } from "../runtime/execution.ts";
import {
  activeProgram,
  type DefinitionKind,
  type ElixirModule,
  isLibraryModule,
  resetLinks,
} from "../runtime/modules.ts";
import { COMPILE_TIME_OUTPUT, writeOutput } from "../runtime/output.ts";
import { noteUnsupported } from "../runtime/unsupported.ts";
import {
  type Ast,
  argument,
  atomIn,
  type Call,
  call,
  isCall,
  keywordsIn,
  literal,
  remote,
  type Variable,
} from "../syntax/ast.ts";
import { CompileError } from "../syntax/compile-error.ts";
import { binary, stringOf } from "../terms/binaries.ts";
import { isTuple, moduleText, type Tuple } from "../terms/kinds.ts";
import { EMPTY, itemsOf } from "../terms/lists.ts";
import { Builder, type Operand } from "./builder.ts";
import { astOf, environmentOf, runAtCompileTime } from "./compile-time.ts";
import {
  define,
  hooksOf,
  LateAttributeChange,
  nativeDefinition,
  OPEN_MODULES,
  type OpenModule,
} from "./definitions.ts";
import { addAlias } from "./directives.ts";
import { expand, isMacro } from "./expand.ts";
import { lateCompiler } from "./late-compilation.ts";
import { behaviourInfo, missingCallbacks, moduleInfo } from "./module-info.ts";
import { countDefinition, definingVersion, definitionCount } from "./module-versions.ts";
import { fill, withHoles } from "./quote.ts";
import type { Scope } from "./scope.ts";
import { statementsOf } from "./top-level.ts";

const ACCUMULATING = [
  "before_compile",
  "after_compile",
  "after_verify",
  "behaviour",
  "compile",
  "derive",
  "dialyzer",
  "external_resource",
  "on_definition",
  "optional_callbacks",
];

export function compileDef(kind: DefinitionKind, node: Call, scope: Scope): Operand {
  const { builder } = scope;
  if (scope.module === undefined || scope.function !== undefined) {
    const place = scope.module === undefined ? "outside module" : "inside function/macro";
    scope.fail(`cannot invoke ${kind}/${node.args.length} ${place}`, node.line, "ArgumentError");
  }
  const here = scope.child();
  const holes: Ast[] = [];
  const template = withHoles(call(kind, node.args, node.line), holes);
  const isQuoted = typeof node.target !== "string" || node.meta?.["context"] !== undefined;
  const add = (values: Tuple): Term =>
    define(
      kind,
      holes.length === 0 ? node : (astOf(fill(template, values), here, { line: node.line }) as Call),
      here,
      isQuoted ? "quoted" : holes.length > 0 ? "fragments" : "written",
    );
  return builder.assign(builder.apply(add, `[${scope.values(holes).join(",")}]`));
}

/** Compiles and runs an expression in a scope of its own, whose aliases and imports are returned with the value. */
export function evaluate(
  ast: Ast,
  outer: Scope,
  variables: readonly (readonly [Variable, Term])[],
): readonly [Term, Scope] {
  const { unit } = outer;
  const builder = new Builder(
    { id: `${unit.prefix}${outer.module?.name} body ${unit.count++}`, count: 0 },
    0,
  );
  const scope = outer.child({ builder });
  for (const [variable, value] of variables) scope.bind(variable, builder.constant(value));
  scope.markVariablesUsed();
  scope.tail(ast);
  return [runAtCompileTime(outer, 0, builder.finish(), []), scope];
}

function runHooks(open: OpenModule, attribute: string, scope: Scope, extra: readonly Ast[]): void {
  for (const [module, name] of hooksOf(open, attribute)) {
    const first = attribute === "after_verify" ? open.module.name : environmentOf(scope);
    evaluate(remote(module, name, [literal(first), ...extra], scope.line), scope, []);
  }
}

function onLoadKey({ attributes }: OpenModule): string | undefined {
  const given = attributes.get("on_load");
  return given === undefined ? undefined : `${String(isTuple(given) ? given[0] : given)}/0`;
}

/** Elixir loads a module as soon as it is compiled. A function that needs a process there makes the module unsupported. */
function runOnLoad(open: OpenModule, scope: Scope): void {
  const key = onLoadKey(open);
  if (key === undefined) return;
  const hook = open.module.functions.get(key) ?? scope.fail(`undefined function ${key} given to @on_load`);
  if (runAtCompileTime(scope, 0, hook.compiled(), []) !== "ok")
    scope.fail(`an @on_load function that does not return :ok`, 0, "unsupported");
}

export interface BuiltModule {
  /** What `defmodule` returns. */
  readonly value: Term;
  /** Runs more definitions as if they stood at the end of the body. */
  readonly extend: (definitions: Ast) => void;
}

/** Runs the body into `module`, which the library has already given its native functions. */
export function buildModule(
  module: ElixirModule,
  body: Ast,
  outer: Scope,
  {
    variables = [],
    expandsAtOnce = false,
  }: { variables?: readonly (readonly [Variable, Term])[]; expandsAtOnce?: boolean } = {},
): BuiltModule {
  // Where macros set attributes inside functions, an attribute's value at a `def` does not tell whether it is defined.
  const linter = outer.linter === undefined || expandsAtOnce ? undefined : new Linter(outer.linter.source);
  const open: OpenModule = {
    module,
    linter,
    attributes: new Map(ACCUMULATING.map((name) => [name, EMPTY])),
    accumulating: new Set(ACCUMULATING),
    persisted: new Set(["behaviour"]),
    overridable: new Set(),
    sources: new Map(),
    expandsAtOnce,
  };
  OPEN_MODULES.set(module, open);
  const [value, last] = evaluate(body, outer.child({ module, function: undefined, linter }), variables);
  const scope = last.child({ bindings: undefined, line: outer.line });
  runHooks(open, "before_compile", scope, []);
  module.behaviours = (itemsOf(open.attributes.get("behaviour")) ?? []).toReversed() as string[];
  if (module.callbacks !== undefined)
    module.functions.set(
      "behaviour_info/1",
      nativeDefinition(module.name, "behaviour_info/1", (kind) => behaviourInfo(open, kind)),
    );
  module.functions.set(
    "__info__/1",
    nativeDefinition(module.name, "__info__/1", (kind) => moduleInfo(open, kind)),
  );
  if (scope.unit.prefix !== "") {
    for (const source of open.sources.values()) source.expand();
    for (const warning of missingCallbacks(module))
      writeOutput("stderr", stringOf(`warning: ${warning}\n  ${scope.unit.file}:${scope.line}\n\n`));
  }
  runHooks(open, "after_compile", scope, [literal(binary(""))]);
  OPEN_MODULES.delete(module);
  runOnLoad(open, scope);
  runHooks(open, "after_verify", scope, []);
  linter?.finishModule(module, [onLoadKey(open) ?? [], ...open.overridable].flat());
  const attributesAtEnd = open.attributes;
  const extend = (more: Ast): void => {
    // This may happen while another function is being compiled, which must not see a `def` use up an attribute such as `@doc`.
    const interrupted = open.attributes;
    open.attributes = attributesAtEnd;
    OPEN_MODULES.set(module, open);
    evaluate(more, scope, []);
    OPEN_MODULES.delete(module);
    open.attributes = interrupted;
  };
  return { value: ["module", module.name, binary(""), value], extend };
}

/** Throws a `CompileError`, unless the cause is something unsupported: then only this module is. */
export function defineModule(
  name: Term,
  body: Ast,
  outer: Scope,
  variables: readonly (readonly [Variable, Term])[],
): Term {
  if (typeof name !== "string")
    return outer.fail(`invalid module name: ${inspected(name)}`, 0, "ArgumentError");
  const { unit } = outer;
  if (unit.prefix !== "" && isLibraryModule(name))
    outer.fail(`redefining the module ${moduleText(name)}`, 0, "unsupported");
  const [known, printed] = [unit.unsupported.length, COMPILE_TIME_OUTPUT.length];
  const attempt = (expandsAtOnce: boolean): Term => {
    const isOfThisUnit = unit.isConsoleEntry !== true || definitionCount(unit, name) > 0;
    const isAgain = unit.modules.has(name) && unit.prefix !== "" && isOfThisUnit;
    // The closures of the earlier definition keep their ids.
    const scope = isAgain
      ? outer.child({ unit: { ...unit, prefix: `${unit.prefix}${unit.count++}:` } })
      : outer;
    const module: ElixirModule = { name, functions: new Map(), file: unit.file, line: scope.line };
    unit.modules.set(name, module);
    if (isAgain) resetLinks();
    try {
      const { value } = buildModule(module, body, scope, { variables, expandsAtOnce });
      if (isTestModule(module)) noteBodyChange((ctx) => queueTestModule(ctx, name));
      return value;
    } catch (thrown) {
      OPEN_MODULES.delete(module);
      if (thrown instanceof LateAttributeChange) {
        COMPILE_TIME_OUTPUT.length = printed;
        return attempt(true);
      }
      if (thrown instanceof CompileError) thrown.module ??= name;
      module.unsupported = scope.causeOf(thrown, known);
      module.functions.clear();
      return null;
    }
  };
  return attempt(false);
}

/** A module inside another one gets that one's name as a prefix, and an alias. */
function nameOf(source: Ast, scope: Scope): Ast {
  const first = isCall(source, "__aliases__") ? atomIn(source.args[0]) : undefined;
  if (first === undefined || first === "Elixir" || scope.module === undefined) return expand(source, scope);
  addAlias(scope, first, `${scope.module.name}.${first}`, source);
  return expand(call("__aliases__", (source as Call).args), scope);
}

function mentions(ast: Ast, name: string): boolean {
  if (ast.kind === "variable") return ast.name === name;
  if (ast.kind === "list") return ast.items.some((item) => mentions(item, name));
  if (ast.kind === "literal") return false;
  return (
    (typeof ast.target === "string" ? ast.target === name : mentions(ast.target, name)) ||
    ast.args.some((arg) => mentions(arg, name))
  );
}

/** For the right side of a match in a script, which a module may need before the script runs. */
export function valueAtCompileTime(ast: Ast, scope: Scope): () => Term {
  let value: Term;
  const compute = (): Term => {
    const lists = { references: [], unsupported: [] };
    const printed = COMPILE_TIME_OUTPUT.length;
    try {
      const unit = { ...scope.unit, ...lists, prefix: `${scope.unit.prefix}${scope.unit.count++}:` };
      return evaluate(ast, scope.beforeRun().child({ unit, linter: undefined }), [])[0];
    } catch (thrown) {
      if (thrown instanceof CompileError) return undefined;
      throw thrown;
    } finally {
      COMPILE_TIME_OUTPUT.length = printed;
    }
  };
  return () => {
    value ??= compute();
    return value;
  };
}

/** A project compiles each definition with a builder that it drops, and collects the changes of its body here. */
export const BODY_CHANGES = new WeakMap<Builder, BodyChange[]>();

export function addBodyChanges(builder: Builder, changes: readonly BodyChange[]): void {
  builder.add({ kind: "code", code: builder.apply(applyBodyChanges, builder.use(changes)) });
}

/** Runs `define` now. What it prints and puts into the environment appears when the script gets here. */
function defineNow(scope: Scope, define: () => Term): Operand {
  const { builder } = scope;
  const printed = COMPILE_TIME_OUTPUT.length;
  const known = scope.unit.modules.size;
  const changes = BODY_CHANGES.get(builder) ?? [];
  const result = definingVersion(scope, () => recordingBodyChanges(changes, define));
  if (changes.length > 0) addBodyChanges(builder, changes);
  // A script that gets here has reached what the body has reached. It goes on, since it may never call the module.
  for (const { unsupported } of [...scope.unit.modules.values()].slice(known))
    if (unsupported !== undefined)
      builder.assign(builder.apply(() => noteUnsupported(unsupported.message, unsupported)));
  for (const [device, text] of COMPILE_TIME_OUTPUT.splice(printed))
    builder.assign(builder.apply(writeOutput, builder.constant(device), builder.constant(text)));
  return builder.constant(result);
}

/** Runs a top-level `if` or `for` around definitions at compile time. */
export function defineConditionally(ast: Ast, scope: Scope): Operand {
  return defineNow(scope, () => evaluate(ast, scope.beforeRun(), [])[0]);
}

type Definer = (scope: Scope, name: Term, values: Tuple) => Term;

/** Each `defmodule` that running code reaches, by an id that is the same in every thread. */
const LATE_MODULES = new Map<string, readonly [Scope, Definer]>();

const defineLate = lateCompiler("defmodule", (target, id, name, values) => {
  const [scope, define] = LATE_MODULES.get(id as string) as readonly [Scope, Definer];
  return define(
    scope.child({ unit: { ...scope.unit, ...target, count: 0 }, linter: undefined }),
    name,
    values as Tuple,
  );
});

/** Whether a script replaces a module that the lines before this one still use. */
function isReplacement(name: Ast, scope: Scope): boolean {
  const isScript = activeProgram().compileOnDemand === undefined && scope.unit.isConsoleEntry !== true;
  // A console keeps each of its own versions: see module-versions.ts.
  if (definitionCount(scope.unit, atomIn(name) ?? "") > 0) return false;
  const { modules, prefix } = scope.unit;
  const earlier = isScript && prefix !== "" ? modules.get(atomIn(name) ?? "") : undefined;
  // The lines after it are compiled before the replacement exists.
  if (earlier?.struct !== undefined || [...(earlier?.functions.values() ?? [])].some(isMacro))
    scope.fail(
      `redefining ${moduleText(atomIn(name) ?? "")}, which has a struct or macros,`,
      0,
      "unsupported",
    );
  return earlier !== undefined;
}

/** The expressions of a module's body that give an attribute its value or are unquoted into a function. */
function evaluatedParts(body: Ast): Ast[] {
  const parts: Ast[] = [];
  for (const statement of statementsOf(body)) {
    if (isCall(statement, "def") || isCall(statement, "defp")) withHoles(statement, parts);
    const attribute = isCall(statement, "@", 1) ? statement.args[0] : undefined;
    if (
      attribute?.kind === "call" &&
      !/^(spec|typep?|opaque|(macro)?callback)$/.test(String(attribute.target))
    )
      parts.push(...attribute.args);
  }
  return parts;
}

/** Whether a console's module reads a variable that only the run knows. Later code needs a struct or macros before that. */
function needsRunningShell(body: Ast, scope: Scope): boolean {
  if (scope.unit.modulesBefore === undefined) return false;
  if (["defstruct", "defexception", "defmacro", "defguard"].some((name) => mentions(body, name)))
    return false;
  const parts = evaluatedParts(body);
  return scope
    .visible()
    .some(
      ({ variable, early }) => parts.some((part) => reads(part, variable.name)) && early?.() === undefined,
    );
}

function reads(ast: Ast | string, name: string): boolean {
  if (typeof ast === "string" || ast.kind === "literal" || isCall(ast, "@")) return false;
  if (ast.kind === "variable") return ast.name === name;
  return (ast.kind === "list" ? ast.items : [ast.target, ...ast.args]).some((child) => reads(child, name));
}

export function compileDefmodule(node: Call, scope: Scope): Operand {
  const { builder } = scope;
  const body =
    keywordsIn(node.args[1])?.get("do") ?? scope.fail('missing :do option in "defmodule"', node.line);
  const name = nameOf(argument(node, 0), scope);
  const here = scope.beforeRun().child({ line: node.line || scope.line, depth: 0 });
  scope.markVariablesUsed();
  if (scope.isTopLevel && !isReplacement(name, scope) && !needsRunningShell(body, scope))
    return defineNow(scope, () =>
      defineModule(name.kind === "literal" ? name.value : evaluate(name, here, [])[0], body, here, []),
    );
  if (scope.isTopLevel && name.kind === "literal") countDefinition(scope.unit, atomIn(name) ?? "");
  const isInBody =
    scope.module !== undefined && scope.function === undefined && OPEN_MODULES.has(scope.module);
  const variables = scope
    .visible()
    .flatMap(({ builder, variable }) =>
      builder !== undefined && (isInBody || mentions(body, variable.name)) ? variable : [],
    );
  const define: Definer = (place, module, values) =>
    defineModule(
      module,
      body,
      place,
      variables.map((variable, index) => [variable, values[index]]),
    );
  const args = [scope.value(name), `[${variables.map((one) => scope.read(one)).join(",")}]`];
  if (isInBody)
    return builder.assign(
      builder.apply((module: Term, values: Tuple) => define(here, module, values), ...args),
    );
  const id = `${builder.owner.id} defmodule ${builder.owner.count++}`;
  LATE_MODULES.set(id, [here, define]);
  activeProgram().mayChange = true;
  scope.locate(node.line);
  return builder.assign(builder.apply(defineLate, builder.constant(id), ...args));
}
