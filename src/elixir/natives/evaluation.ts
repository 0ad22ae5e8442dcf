/** What `Code.eval_quoted`, `Module.create` and their like are built on. */

import type { Term } from "#beam/kernel/index.ts";
import { Builder } from "../compiler/builder.ts";
import { survey } from "../compiler/compile-source.ts";
import { astOf, CALLERS, PLACES } from "../compiler/compile-time.ts";
import { lateCompiler, raiseCompileError, type Target } from "../compiler/late-compilation.ts";
import { newScope } from "../compiler/library.ts";
import { defineModule } from "../compiler/modules.ts";
import { keyOf, type Scope } from "../compiler/scope.ts";
import { inProject } from "../project/files.ts";
import { CLOSURES } from "../runtime/closures.ts";
import { context, raiseNoProcess } from "../runtime/errors.ts";
import { MACHINE } from "../runtime/machine.ts";
import { activeProgram, findCompiled, readCode } from "../runtime/modules.ts";
import { ANY, type Variable } from "../syntax/ast.ts";
import { toTerm } from "../syntax/ast-terms.ts";
import { stringOf } from "../terms/binaries.ts";
import { type Atom, type ElixirMap, isTuple, moduleText } from "../terms/kinds.ts";
import { itemsOf, listOf } from "../terms/lists.ts";
import { mapGet } from "../terms/maps.ts";
import { atomArgument, listArgument, textArgument } from "./arguments.ts";
import { toAtom } from "./atoms.ts";
import type { NativeModule } from "./native-module.ts";

/** The scope that a `Macro.Env` describes. Its imports are those of the place where it was made. */
function scopeIn(target: Target, environment: Term): Scope {
  const field = (name: string): Term => mapGet(environment as ElixirMap, name);
  const scope = newScope(inProject(textArgument(field("file"))), target.prefix, target.modules, target);
  const module = field("module");
  const caller = CALLERS.at(-1);
  const place =
    PLACES.get(field("lexical_tracker") as string) ?? (caller?.module?.name === module ? caller : undefined);
  const aliases = new Map(place?.aliases);
  for (const [name, full] of listArgument(field("aliases")) as [string, string][])
    aliases.set(moduleText(name), full);
  return Object.assign(scope, {
    aliases,
    imports: place?.imports ?? scope.imports,
    requires: [...scope.requires, ...(listArgument(field("requires")) as string[])],
    module: typeof module === "string" ? findCompiled(module) : undefined,
    line: Number(field("line")) || 1,
  });
}

const variableOf = (key: Term): Variable =>
  isTuple(key)
    ? { ...ANY, name: atomArgument(key[0]), context: key[1] as Atom }
    : { ...ANY, name: atomArgument(key) };

/** Returns `{fun, modules}`. The function takes a tuple with the values of `keys`, and returns `{value, binding}`. */
const compileQuoted = lateCompiler("quoted", (target, quoted, keys, environment) => {
  const outer = scopeIn(target, environment);
  const builder = new Builder({ id: `${target.prefix}eval`, count: 0 }, 1);
  const scope = outer.child({ builder, isTopLevel: outer.module === undefined });
  const before = new Map(target.modules);
  for (const [index, key] of (itemsOf(keys) ?? []).entries())
    scope.bind(variableOf(key), builder.assign(`${builder.parameters[0]}[${index}]`));
  const value = builder.named(scope.value(astOf(quoted, scope, { line: scope.line })));
  const binding = scope
    .visible()
    .filter(({ key, variable }) => key === keyOf({ ...variable, meta: undefined }))
    .map(
      ({ variable: { name, context }, operand }) =>
        `[${builder.constant(context === null ? name : [name, context])},${operand}]`,
    );
  builder.add({ kind: "exit", code: `return [${value},${builder.apply(listOf, `[${binding.join(",")}]`)}]` });
  const [id, run] = [`${builder.id} main`, builder.finish()];
  CLOSURES.set(id, (_env, values) => run(values));
  const modules = [...target.modules].flatMap(([name, module]) => (before.get(name) === module ? [] : name));
  return [{ $: "fun", id, arity: 1, env: [] }, listOf(modules)];
});

const createModule = lateCompiler("create", (target, name, quoted, environment) => {
  const scope = scopeIn(target, environment);
  return defineModule(name, astOf(quoted, scope, { line: scope.line }), scope, []);
});

const removeModule = lateCompiler("delete", ({ modules }, name) => modules.delete(name as string));

/** A module of the project would be loaded again by the next call, so it stays. */
function deleteModule(name: Term): Term {
  const { modules, unchanged } = activeProgram();
  const isLate = modules.has(atomArgument(name)) && unchanged?.modules.has(name as string) === false;
  return isLate ? removeModule(name) : findCompiled(name as string) !== undefined;
}

function parse(file: Term, text: Term): Term {
  try {
    const atoms = new Set<string>();
    const scope = newScope(textArgument(file), "", new Map());
    const ast = survey(readCode(textArgument(file), textArgument(text)), atoms, scope);
    for (const name of atoms) toAtom(stringOf(name));
    return toTerm(ast);
  } catch (thrown) {
    return raiseCompileError(thrown);
  }
}

/** As `self()`, also in a module's body. Not in one that a node compiles, which would miss the node's log handlers. */
function currentProcess(): Term {
  return MACHINE.context === undefined && activeProgram().unchanged !== undefined
    ? raiseNoProcess()
    : context().self;
}

export const EVALUATION_MODULES: readonly NativeModule[] = [
  {
    name: "elixir_code",
    functions: {
      "compile/3": compileQuoted,
      "create/3": createModule,
      "parse/2": parse,
      "current_process/0": currentProcess,
    },
  },
  // Old code is never in the way, so there is none to purge.
  {
    name: "code",
    functions: { "delete/1": deleteModule, "purge/1": () => false, "soft_purge/1": () => true },
  },
];
