/**
 * Compiles many files into one program. A module is compiled when its turn comes or when another one needs it at compile
 * time, for a struct, a macro or a call in its body, so files and modules may come in any order.
 */

import type { Context, Term } from "#beam/kernel/index.ts";
import { FileLints } from "../lints/linter.ts";
import type { BodyChange } from "../natives/settings.ts";
import { isTestModule, queueTestModule } from "../natives/test-queue.ts";
import { CLOSURES } from "../runtime/closures.ts";
import {
  copyOfUnavailable,
  type ElixirModule,
  findCompiled,
  isLibraryModule,
  mayBeUnavailable,
  type Program,
  type Unavailable,
} from "../runtime/modules.ts";
import { type Ast, call, isCall, NIL } from "../syntax/ast.ts";
import { CompileError, type Problem, TOO_DEEP } from "../syntax/compile-error.ts";
import { readSource, type SourceFile } from "../syntax/read-source.ts";
import type { Parse } from "../syntax/syntax-node.ts";
import type { Fun } from "../terms/kinds.ts";
import { Builder } from "./builder.ts";
import { survey } from "./compile-source.ts";
import { newScope } from "./library.ts";
import { addBodyChanges, BODY_CHANGES, defineConditionally, evaluate } from "./modules.ts";
import type { Reference, Scope } from "./scope.ts";
import { isConditionalDefinition, isDefinition, modulesOf, statementsOf, writtenName } from "./top-level.ts";

/** A top-level statement of a file. */
interface Statement {
  readonly ast: Ast;
  readonly file: OpenFile;
  /** Of a definition that the file's cursor has passed: the aliases and imports of its place. */
  scope?: Scope;
  /** What the body of a definition has done to the environment. */
  readonly changes: BodyChange[];
  isBegun?: boolean;
}

interface OpenFile {
  readonly scope: Scope;
  /** Those that the cursor has not passed. */
  readonly ahead: Statement[];
  isAdvancing: boolean;
}

/** A directive, or a call that only configures. */
export function isSetting(ast: Ast): boolean {
  if (ast.kind !== "call") return false;
  const { target } = ast;
  const name = isCall(target, ".") ? target.args.map((part) => writtenName(part, "")).join(".") : target;
  return /^(alias|import|require|Application\.put_(all_)?env|Logger\.configure)$/.test(String(name));
}

/** Its methods throw a `CompileError`, and must be called at compile time while `program` is active. */
export class Compilation {
  readonly program: Program & { readonly unavailable: Unavailable };
  /** The remote calls of all files, which `check` judges. */
  readonly references: Reference[] = [];
  readonly unsupported: Problem[] = [];
  /** Of the files of `add`. */
  readonly lints: FileLints[] = [];
  /** The file that defines each module whose name is written out. */
  readonly files = new Map<string, string>();
  /** Whether some file has a top-level expression that is no definition or setting. */
  hasExpressions = false;
  private readonly modules: Map<string, ElixirModule>;
  private readonly definers = new Map<string, Statement>();
  /** Those of `add` whose turn has not come. */
  private waiting: Statement[] = [];
  private isDependency = false;
  private readonly parse: Parse;
  /** An error that `compileUntil` has passed over. */
  private hiddenError: CompileError | undefined;
  private count = 0;

  /** `id` is a digest of the sources, and of whatever else decides the compiled code. */
  constructor(id: string, parse: Parse, base: Program) {
    this.parse = parse;
    this.modules = new Map(base.modules);
    this.program = {
      id,
      modules: this.modules,
      atoms: new Set(base.atoms),
      unavailable: copyOfUnavailable(base),
      mayChange: base.mayChange === true,
      offered: base.offered && ((name) => (this.definers.has(name) ? undefined : base.offered?.(name))),
      compileUntil: (name) => this.compileUntil(name),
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

  /** Returns the functions that evaluate the files' top-level expressions, in order. `onTurn` is called before each statement. */
  add(
    sources: readonly SourceFile[],
    aliases: Scope["aliases"] = new Map(),
    onTurn?: (file: string, isDefinition: boolean) => void,
  ): Fun[] {
    const opened = sources.map((source) => this.open(source, aliases));
    let firstError: CompileError | undefined;
    // A module that was compiled on demand may fail inside another one, so the first error is the one that counts.
    const statements = opened.flatMap(({ ahead }) => [...ahead]);
    this.waiting = statements.toReversed();
    for (const statement of statements) {
      this.waiting.pop();
      onTurn?.(statement.file.scope.unit.file, isDefinition(statement.ast));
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
    firstError ??= this.hiddenError;
    if (firstError !== undefined) throw firstError;
    return opened.map(({ scope }) => finish(scope));
  }

  /**
   * As `add`, but a module that does not compile becomes unsupported, and top-level expressions are dropped.
   * Returns its own lists, which are no warnings for the user.
   */
  addDependency(sources: readonly SourceFile[]): Pick<Compilation, "references" | "unsupported"> {
    const { references, unsupported, hasExpressions } = this;
    const known = [references.length, unsupported.length] as const;
    this.isDependency = true;
    try {
      this.add(sources);
    } catch (thrown) {
      if (!(thrown instanceof CompileError)) throw thrown;
    }
    Object.assign(this, { isDependency: false, hasExpressions, hiddenError: undefined });
    return { references: references.splice(known[0]), unsupported: unsupported.splice(known[1]) };
  }

  /** A call of the module, which is named as in the source, is unsupported. */
  leaveOut(written: string, unsupported: Problem): void {
    const name = /^[A-Z]/.test(written) ? `Elixir.${written}` : written;
    if (!this.modules.has(name) && !isLibraryModule(name))
      this.modules.set(name, { name, functions: new Map(), unsupported });
  }

  private nextPrefix(): string {
    return `${this.program.id}:${this.count++}:`;
  }

  private read(source: SourceFile, scope: Scope): Ast {
    scope.unit.isDependency = this.isDependency;
    try {
      return survey(readSource(source, this.parse), this.program.atoms, scope);
    } catch (thrown) {
      if (!this.isDependency) throw thrown;
      for (const [, name = ""] of source.text.matchAll(/^def(?:module|protocol) :?([\w.]+)/gm))
        this.leaveOut(name, scope.causeOf(thrown, 0));
      return call("__block__", []);
    }
  }

  private open(source: SourceFile, aliases: Scope["aliases"]): OpenFile {
    const { references, unsupported } = this;
    const scope = newScope(source.file, this.nextPrefix(), this.modules, { references, unsupported });
    Object.assign(scope, { aliases, isTopLevel: true });
    if (!this.isDependency) {
      scope.linter = new FileLints(source.file).topLevel;
      this.lints.push(scope.linter.source);
    }
    const file: OpenFile = { scope, ahead: [], isAdvancing: false };
    for (const ast of statementsOf(this.read(source, scope))) {
      const statement = { ast, file, changes: [] };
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

  /** A macro most likely makes `A.B` in the body of `A`. After that, as in Elixir, any file may be the one. */
  private compileUntil(name: string): ElixirModule | undefined {
    if (this.waiting.length === 0) return undefined;
    const parts = name.split(".");
    while (parts.pop() !== undefined && !this.modules.has(name)) this.demand(parts.join("."));
    // Looking for a module that will never come could close a cycle.
    if (mayBeUnavailable(name)) return this.modules.get(name);
    let firstError: unknown;
    for (const statement of this.waiting.toReversed()) {
      if (this.modules.has(name)) break;
      try {
        this.compile(statement);
      } catch (thrown) {
        firstError ??= thrown;
      }
    }
    // If the name is simply wrong, the other errors may only follow from the order.
    if (firstError !== undefined && !(firstError instanceof CompileError && !this.modules.has(name)))
      throw firstError;
    if (firstError instanceof CompileError) this.hiddenError ??= firstError;
    return this.modules.get(name);
  }

  private compile(statement: Statement): void {
    const { ast, file } = statement;
    this.advance(file, statement);
    if (statement.isBegun === true || !isDefinition(ast)) return;
    statement.isBegun = true;
    // The file's own function may be in the middle of an expression. What a module's body prints is dropped with this one.
    const builder = new Builder({ id: this.nextPrefix(), count: 0 }, 0);
    BODY_CHANGES.set(builder, statement.changes);
    const scope = (statement.scope ?? file.scope).child({ builder, isTopLevel: true });
    try {
      if (isConditionalDefinition(ast)) defineConditionally(ast, scope);
      else scope.value(ast);
    } catch (thrown) {
      const unsupported = scope.causeOf(thrown, this.unsupported.length);
      const names = modulesOf(ast).filter((one) => findCompiled(one) === undefined);
      if (names.length === 0) throw thrown;
      for (const name of names)
        this.modules.set(name, {
          name,
          functions: new Map(),
          file: scope.unit.file,
          line: unsupported.line,
          unsupported,
        });
    }
  }

  private queueTests(ctx: Context, { ast }: Statement): void {
    for (const module of modulesOf(ast).flatMap((name) => this.modules.get(name) ?? []))
      if (isTestModule(module)) queueTestModule(ctx, module.name);
  }

  /** Compiles the file's expressions up to `last`, and passes over its definitions. */
  private advance(file: OpenFile, last: Statement): void {
    if (file.isAdvancing) return;
    file.isAdvancing = true;
    try {
      while (last.scope === undefined) {
        const next = file.ahead.shift() as Statement;
        next.scope = file.scope.child();
        if (isDefinition(next.ast)) {
          // Mix compiles the other files in a VM that need not be the one that runs them.
          if (file.scope.unit.file.endsWith(".exs")) addBodyChanges(file.scope.builder, next.changes);
          else addBodyChanges(file.scope.builder, [(ctx) => this.queueTests(ctx, next)]);
          continue;
        }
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
