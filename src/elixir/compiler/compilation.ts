/**
 * Compiles many files into one program. A module is compiled when its turn comes or when another one needs it at compile
 * time, for a struct, a macro or a call in its body, so files and modules may come in any order.
 */

import type { Term } from "../../engine/kernel/index.ts";
import { CLOSURES } from "../runtime/closures.ts";
import { copyOfUnavailable, type ElixirModule, type Program, type Unavailable } from "../runtime/modules.ts";
import { type Ast, atomIn, type Call, call, isCall, NIL, splitOptions } from "../syntax/ast.ts";
import { CompileError, type Problem, TOO_DEEP } from "../syntax/compile-error.ts";
import { readSource, type SourceFile } from "../syntax/read-source.ts";
import type { Parse } from "../syntax/syntax-node.ts";
import type { Fun } from "../terms/kinds.ts";
import { Builder } from "./builder.ts";
import { programIdOf, survey } from "./compile-source.ts";
import { newScope } from "./library.ts";
import { evaluate } from "./modules.ts";
import type { Reference, Scope } from "./scope.ts";

/** A top-level statement of a file. */
interface Statement {
  readonly ast: Ast;
  readonly file: OpenFile;
  /** Of a definition that the file's cursor has passed: the aliases and imports of its place. */
  scope?: Scope;
  isBegun?: boolean;
}

interface OpenFile {
  readonly scope: Scope;
  /** Those that the cursor has not passed. */
  readonly ahead: Statement[];
  isAdvancing: boolean;
}

const isDefinition = (ast: Ast): ast is Call =>
  isCall(ast, "defmodule") || isCall(ast, "defprotocol") || isCall(ast, "defimpl");

const statementsOf = (ast: Ast): readonly Ast[] => (isCall(ast, "__block__") ? ast.args : [ast]);

/** Without `Elixir.`. */
function writtenName(ast: Ast | undefined, outer: string | undefined): string | undefined {
  if (ast?.kind === "variable") return outer;
  if (!isCall(ast, "__aliases__")) return atomIn(ast);
  return ast.args.map((segment) => writtenName(segment, outer)).join(".");
}

/** A directive, or a call that only configures. */
function isSetting(ast: Ast): boolean {
  if (ast.kind !== "call") return false;
  const { target } = ast;
  const name = isCall(target, ".") ? target.args.map((part) => writtenName(part, "")).join(".") : target;
  return /^(alias|import|require|Application\.put_(all_)?env|Logger\.configure)$/.test(String(name));
}

/** The modules that a statement defines, as far as their names are written out. */
function modulesOf(ast: Ast, outer?: string): string[] {
  if (!isDefinition(ast)) return [];
  const [[first], options] = splitOptions(ast.args);
  const written = writtenName(first, outer);
  if (ast.target === "defimpl") {
    const type = options.get("for");
    const types = type?.kind === "list" ? type.items : [type];
    return types.map((one) => `Elixir.${written}.${writtenName(one, outer) ?? outer}`);
  }
  if (!isCall(first, "__aliases__")) return written === undefined ? [] : [written];
  const name = outer === undefined || first.args[0]?.kind === "variable" ? written : `${outer}.${written}`;
  const body = options.get("do");
  return [`Elixir.${name}`, ...(body ? statementsOf(body) : []).flatMap((inner) => modulesOf(inner, name))];
}

/** Its methods throw a `CompileError`, and must be called at compile time while `program` is active. */
export class Compilation {
  readonly program: Program & { readonly unavailable: Unavailable };
  /** The remote calls of all files, which `check` judges. */
  readonly references: Reference[] = [];
  readonly unsupported: Problem[] = [];
  /** The file that defines each module whose name is written out. */
  readonly files = new Map<string, string>();
  /** Whether some file has a top-level expression that is no definition or setting. */
  hasExpressions = false;
  private readonly modules: Map<string, ElixirModule>;
  private readonly definers = new Map<string, Statement>();
  private readonly parse: Parse;
  private count = 0;

  /** `salt` is whatever else decides the compiled code. */
  constructor(sources: readonly SourceFile[], parse: Parse, base: Program, salt: string) {
    this.parse = parse;
    this.modules = new Map(base.modules);
    this.program = {
      id: programIdOf([base.id, salt, ...sources.flatMap(({ file, text }) => [file, text])]),
      modules: this.modules,
      atoms: new Set(base.atoms),
      unavailable: copyOfUnavailable(base),
      compileOnDemand: (name) => this.demand(name),
    };
  }

  /** Runs a file now. Its calls are not checked: only one that is made can fail. */
  evaluate(source: SourceFile, aliases: Scope["aliases"] = new Map()): void {
    const lists = { references: [], unsupported: this.unsupported };
    const scope = newScope(source.file, this.nextPrefix(), this.modules, lists).child({ aliases });
    const statements = statementsOf(this.read(source, scope));
    for (const ast of statements.filter(isDefinition)) scope.child({ isTopLevel: true }).value(ast);
    const others = statements.filter((ast) => !isDefinition(ast));
    evaluate(call("__block__", others), scope, []);
  }

  /** Returns the functions that evaluate the files' top-level expressions, in order. */
  add(sources: readonly SourceFile[], aliases: Scope["aliases"] = new Map()): Fun[] {
    const opened = sources.map((source) => this.open(source, aliases));
    let firstError: CompileError | undefined;
    // A module that was compiled on demand may fail inside another one, so the first error is the one that counts.
    for (const statement of opened.flatMap(({ ahead }) => [...ahead])) {
      try {
        this.compile(statement);
      } catch (thrown) {
        const { file } = statement.file.scope.unit;
        const line = "line" in statement.ast ? statement.ast.line : 1;
        if (thrown instanceof RangeError)
          firstError ??= new CompileError("CompileError", [{ file, line, message: TOO_DEEP }]);
        else if (thrown instanceof CompileError) firstError ??= thrown;
        else throw thrown;
      }
    }
    if (firstError !== undefined) throw firstError;
    return opened.map(({ scope }) => finish(scope));
  }

  private nextPrefix(): string {
    return `${this.program.id}:${this.count++}:`;
  }

  private read(source: SourceFile, scope: Scope): Ast {
    return survey(readSource(source, this.parse), this.program.atoms, scope);
  }

  private open(source: SourceFile, aliases: Scope["aliases"]): OpenFile {
    const { references, unsupported } = this;
    const scope = newScope(source.file, this.nextPrefix(), this.modules, { references, unsupported });
    Object.assign(scope, { aliases, isTopLevel: true });
    const file: OpenFile = { scope, ahead: [], isAdvancing: false };
    for (const ast of statementsOf(this.read(source, scope))) {
      const statement = { ast, file };
      file.ahead.push(statement);
      for (const name of modulesOf(ast).filter((one) => !this.definers.has(one))) {
        this.definers.set(name, statement);
        this.files.set(name, source.file);
      }
    }
    return file;
  }

  private demand(name: string): ElixirModule | undefined {
    const statement = this.definers.get(name);
    if (statement !== undefined) this.compile(statement);
    return this.modules.get(name);
  }

  private compile(statement: Statement): void {
    const { ast, file } = statement;
    this.advance(file, statement);
    if (statement.isBegun === true || !isDefinition(ast)) return;
    statement.isBegun = true;
    // The file's own function may be in the middle of an expression. What a module's body prints is dropped with this one.
    const builder = new Builder({ id: this.nextPrefix(), count: 0 }, 0);
    (statement.scope ?? file.scope).child({ builder, isTopLevel: true }).value(ast);
  }

  /** Compiles the file's expressions up to `last`, and passes over its definitions. */
  private advance(file: OpenFile, last: Statement): void {
    if (file.isAdvancing) return;
    file.isAdvancing = true;
    try {
      while (last.scope === undefined) {
        const next = file.ahead.shift() as Statement;
        next.scope = file.scope.child();
        if (isDefinition(next.ast)) continue;
        this.hasExpressions ||= !isSetting(next.ast);
        file.scope.value(next.ast);
      }
    } finally {
      file.isAdvancing = false;
    }
  }
}

function finish(scope: Scope): Fun {
  scope.tail(NIL);
  const id = `${scope.builder.id} main`;
  const run = scope.builder.finish();
  CLOSURES.set(id, (): Term => run());
  return { $: "fun", id, arity: 0, env: [] };
}
