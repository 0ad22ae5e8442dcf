/**
 * The standard library: native functions, and Elixir source that is read one module at a time, on first use.
 *
 * In a library file, each `defmodule`, `defprotocol` and `defimpl` begins and ends in the first column.
 */

import { mistake } from "#beam/base/index.ts";
import { canFail, describeFailedCall } from "../natives/failed-calls.ts";
import type { NativeModule } from "../natives/native-module.ts";
import { atCompileTime } from "../runtime/execution.ts";
import type { Code } from "../runtime/machine.ts";
import type { Definition, ElixirModule, Library } from "../runtime/modules.ts";
import { namingFailures } from "../runtime/stack-trace.ts";
import { type Ast, argument, type Call, isCall, keywordsIn, NIL } from "../syntax/ast.ts";
import { readSource, type SourceFile } from "../syntax/read-source.ts";
import type { Parse } from "../syntax/syntax-node.ts";
import { Builder } from "./builder.ts";
import { nativeDefinition } from "./definitions.ts";
import { expand } from "./expand.ts";
import { compileExpression } from "./expression.ts";
import { KERNEL_MACROS } from "./kernel-macros.ts";
import { buildModule } from "./modules.ts";
import { KERNEL, Scope, type Unit } from "./scope.ts";

const DEFINITION =
  /^def(?:module|protocol|impl) (:?[\w.]+)(?:, for: ([\w.]+|\[[\w.,\s]+\]))? do$[\s\S]*?^end$/gm;

/** The files of a project share their `lists`. */
export function newScope(
  file: string,
  prefix: string,
  modules: Map<string, ElixirModule>,
  lists: Pick<Unit, "references" | "unsupported"> = { references: [], unsupported: [] },
): Scope {
  const unit: Unit = {
    file,
    prefix,
    modules,
    references: lists.references,
    unsupported: lists.unsupported,
    compile: compileExpression,
    count: 0,
  };
  return new Scope(unit, new Builder({ id: `${prefix}${file}`, count: 0 }, 0));
}

/** Each module's source, preceded by empty lines so that it keeps its line numbers. */
function indexOf(sources: readonly SourceFile[]): Map<string, () => SourceFile> {
  const index = new Map<string, () => SourceFile>();
  for (const { file, text } of sources)
    for (const { 0: source, 1: name = "", 2: types, index: offset } of text.matchAll(DEFINITION)) {
      const module = name.startsWith(":") ? name.slice(1) : `Elixir.${name}`;
      if (types === undefined && index.has(module)) mistake(`${file} defines ${name} again`);
      for (const type of types?.match(/[\w.]+/g) ?? [undefined]) {
        const own = type === undefined ? source : source.replace(`for: ${types}`, `for: ${type}`);
        index.set(type === undefined ? module : `${module}.${type}`, () => ({
          file,
          text: text.slice(0, offset).replace(/.+/g, "") + own,
        }));
      }
    }
  return index;
}

function libraryNative(module: string, key: string, run: Code, kind: Definition["native"]): Definition {
  const definition = nativeDefinition(module, key, run, kind);
  const describe = canFail(module, definition.name) ? describeFailedCall(module, key) : undefined;
  if (describe === undefined) return definition;
  const named = namingFailures(run, describe, kind === undefined);
  return { ...nativeDefinition(module, key, named, kind), bare: { run, describe } };
}

function withNatives(module: ElixirModule, natives: readonly NativeModule[]): ElixirModule {
  const { name } = module;
  for (const { guards, functions, blocking } of natives.filter((one) => one.name === name))
    for (const [group, kind] of [
      [guards, "guard"],
      [functions, "direct"],
      [blocking, undefined],
    ] as const)
      for (const [key, run] of Object.entries(group ?? {}))
        module.functions.set(key, libraryNative(name, key, run, kind));
  if (name === KERNEL)
    for (const key of KERNEL_MACROS.keys())
      module.functions.set(key, { ...nativeDefinition(name, key, () => null), kind: "defmacro" });
  return module;
}

function bodyOf(definition: Ast, scope: Scope): Ast {
  const defmodule = isCall(definition, "defmodule") ? definition : expand(definition, scope);
  return keywordsIn(argument(defmodule as Call, 1))?.get("do") ?? NIL;
}

export function createLibrary(
  sources: readonly SourceFile[],
  natives: readonly NativeModule[],
  parse: Parse,
): Library & { readonly units: readonly Unit[] } {
  const index = indexOf(sources);
  const names = new Set([...index.keys(), ...natives.map(({ name }) => name)]);
  const modules = new Map<string, ElixirModule>();
  const units: Unit[] = [];
  const load = (name: string): ElixirModule => {
    const functions = new DeferredFunctions();
    const module = withNatives({ name, functions }, natives);
    modules.set(name, module);
    const source = index.get(name)?.();
    if (source === undefined) return module;
    const read = (text: string): Ast => readSource({ file: source.file, text }, parse);
    const scope = newScope(source.file, "", modules);
    units.push(scope.unit);
    const rest = functions.takeFrom(source.text);
    const { extend } = atCompileTime(() => buildModule(module, bodyOf(read(rest), scope), scope));
    functions.defineWith((text) => atCompileTime(() => extend(read(text))));
    return module;
  };
  let words: ReadonlySet<string> | undefined;
  const mentions = (word: string): boolean => {
    words ??= new Set(
      sources.flatMap(({ text }) => text.replace(/^ *# .*/gm, "").match(/[a-z_]\w*[?!]?/g) ?? []),
    );
    return words.has(word);
  };
  return {
    names,
    units,
    mentions,
    read: (file, text) => readSource({ file, text }, parse),
    find: (name) => modules.get(name) ?? (names.has(name) ? load(name) : undefined),
  };
}

// Reading a library module takes longer than running most scripts, so each function's source is read when it is first named.

/** A `def` of a module, up to the next line that is indented as little and does not continue it. */
const FUNCTION =
  /^ {2}def(?:p|macrop?)? (?!unquote)([a-z_]\w*[?!]?)(?:[(,]| do\b).*(?:\n(?: {3}.*|| {2}(?:end|rescue|catch|else|after|[\])}]|""").*)$)*/gm;
/** The order of definitions matters in a module that has any of these. */
const OVERRIDING = /^ {2}(use|defexception|defoverridable) /m;

interface Clause {
  readonly offset: number;
  readonly text: string;
}

const blank = (text: string): string => text.replace(/.+/g, "");

class DeferredFunctions extends Map<string, Definition> {
  private define: ((source: string) => void) | undefined = undefined;
  private readonly deferred = new Map<string, Clause[]>();
  private source = "";

  /** Returns the rest of the module, with the same line numbers. */
  takeFrom(source: string): string {
    if (!/^defmodule /m.test(source) || OVERRIDING.test(source)) return source;
    this.source = source;
    return source.replace(FUNCTION, (text: string, name: string, offset: number) => {
      this.deferred.set(name, [...(this.deferred.get(name) ?? []), { offset, text }]);
      return blank(text);
    });
  }

  /** `define` adds the clauses in a source text. Until it is given, the deferred functions are absent. */
  defineWith(define: (source: string) => void): void {
    this.define = define;
  }

  private read(name: string): void {
    const clauses = this.deferred.get(name);
    if (clauses === undefined || this.define === undefined) return;
    this.deferred.delete(name);
    let [text, end] = ["", 0];
    for (const clause of clauses) {
      text += blank(this.source.slice(end, clause.offset)) + clause.text;
      end = clause.offset + clause.text.length;
    }
    this.define(text);
  }

  override get(key: string): Definition | undefined {
    if (this.deferred.size > 0) this.read(key.slice(0, key.lastIndexOf("/")));
    return super.get(key);
  }

  override has(key: string): boolean {
    return this.get(key) !== undefined;
  }

  override values(): MapIterator<Definition> {
    for (const name of [...this.deferred.keys()]) this.read(name);
    return super.values();
  }
}
