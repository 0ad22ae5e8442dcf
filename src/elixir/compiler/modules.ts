/** `defmodule` and `def`. A module's body is compiled and run at compile time, and each `def` in it adds a clause. */

import type { Term } from "../../engine/kernel/index.ts";
import { type DefinitionKind, type ElixirModule, isLibraryModule } from "../runtime/modules.ts";
import { COMPILE_TIME_OUTPUT, writeOutput } from "../runtime/output.ts";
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
import { binary } from "../terms/binaries.ts";
import { moduleText, type Tuple } from "../terms/kinds.ts";
import { EMPTY, itemsOf } from "../terms/lists.ts";
import { Builder, type Operand } from "./builder.ts";
import { astOf, environmentOf, runAtCompileTime } from "./compile-time.ts";
import { define, hooksOf, nativeDefinition, OPEN_MODULES, type OpenModule } from "./definitions.ts";
import { addAlias } from "./directives.ts";
import { expand } from "./expand.ts";
import { behaviourInfo, moduleInfo } from "./module-info.ts";
import { fill, withHoles } from "./quote.ts";
import type { Scope } from "./scope.ts";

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
  const add = (values: Tuple): Term =>
    define(
      kind,
      holes.length === 0 ? node : (astOf(fill(template, values), here, { line: node.line }) as Call),
      here,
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
  scope.tail(ast);
  return [runAtCompileTime(outer, 0, builder.finish(), []), scope];
}

function runHooks(open: OpenModule, attribute: string, scope: Scope, extra: readonly Ast[]): void {
  for (const [module, name] of hooksOf(open, attribute)) {
    const first = attribute === "after_verify" ? open.module.name : environmentOf(scope);
    evaluate(remote(module, name, [literal(first), ...extra], scope.line), scope, []);
  }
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
  variables: readonly (readonly [Variable, Term])[],
): BuiltModule {
  const open: OpenModule = {
    module,
    attributes: new Map(ACCUMULATING.map((name) => [name, EMPTY])),
    accumulating: new Set(ACCUMULATING),
    persisted: new Set(["behaviour"]),
    overridable: new Set(),
    sources: new Map(),
  };
  OPEN_MODULES.set(module, open);
  const [value, last] = evaluate(body, outer.child({ module, function: undefined }), variables);
  const scope = last.child({ bindings: undefined, line: outer.line });
  runHooks(open, "before_compile", scope, []);
  if (open.attributes.has("on_load")) scope.fail("@on_load", 0, "unsupported");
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
  if (scope.unit.prefix !== "") for (const definition of open.sources.keys()) definition.compiled();
  runHooks(open, "after_compile", scope, [literal(binary(""))]);
  OPEN_MODULES.delete(module);
  runHooks(open, "after_verify", scope, []);
  const extend = (more: Ast): void => {
    OPEN_MODULES.set(module, open);
    evaluate(more, scope, []);
    OPEN_MODULES.delete(module);
  };
  return { value: ["module", module.name, binary(""), value], extend };
}

function defineModule(
  name: Term,
  body: Ast,
  scope: Scope,
  variables: readonly (readonly [Variable, Term])[],
): Term {
  if (typeof name !== "string") return scope.fail("invalid module name", 0, "ArgumentError");
  const { unit } = scope;
  const isTaken = isLibraryModule(name) || (unit.modules.has(name) && unit.origin === undefined);
  if (unit.prefix !== "" && isTaken) {
    scope.fail(`redefining the module ${moduleText(name)}`, 0, "unsupported");
  }
  const module: ElixirModule = { name, functions: new Map(), file: unit.file, line: scope.line };
  unit.modules.set(name, module);
  const known = unit.unsupported.length;
  try {
    return buildModule(module, body, scope, variables).value;
  } catch (thrown) {
    module.unsupported = scope.causeOf(thrown, known);
    module.functions.clear();
    OPEN_MODULES.delete(module);
    return null;
  }
}

/** A module inside another one gets that one's name as a prefix, and an alias. */
function nameOf(source: Ast, scope: Scope): Ast {
  const first = isCall(source, "__aliases__") ? atomIn(source.args[0]) : undefined;
  if (first === undefined || first === "Elixir" || scope.module === undefined) return expand(source, scope);
  addAlias(scope, first, `${scope.module.name}.${first}`, source);
  return expand(call("__aliases__", (source as Call).args), scope);
}

export function compileDefmodule(node: Call, scope: Scope): Operand {
  const { builder } = scope;
  const body =
    keywordsIn(node.args[1])?.get("do") ?? scope.fail('missing :do option in "defmodule"', node.line);
  const name = nameOf(argument(node, 0), scope);
  const here = scope.child({ line: node.line || scope.line, bindings: undefined });
  const variables = scope.visible().flatMap((one) => (one.builder === undefined ? [] : one.variable));
  if (scope.module !== undefined && scope.function === undefined) {
    const build = (module: Term, values: Tuple): Term =>
      defineModule(
        module,
        body,
        here,
        variables.map((variable, index) => [variable, values[index]]),
      );
    return builder.assign(
      builder.apply(build, scope.value(name), `[${variables.map((one) => scope.read(one)).join(",")}]`),
    );
  }
  if (!scope.isTopLevel) return scope.unsupported("defmodule inside a function or a branch", node.line);
  for (const binding of scope.visible())
    here.bindings = { ...binding, builder: undefined, next: here.bindings };
  COMPILE_TIME_OUTPUT.length = 0;
  const result = defineModule(
    name.kind === "literal" ? name.value : evaluate(name, here, [])[0],
    body,
    here,
    [],
  );
  // What the body printed appears when the script gets here.
  for (const [device, text] of COMPILE_TIME_OUTPUT)
    builder.assign(builder.apply(writeOutput, builder.constant(device), builder.constant(text)));
  return builder.constant(result);
}
