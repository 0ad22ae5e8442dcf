/**
 * Collects lints: Elixir's warnings about code that compiles but is probably wrong. The compiler tells the linter what it has
 * bound, read, defined and called.
 *
 * Invariants
 * - There are no false positives, so generated code and modules that use something unsupported get no lints.
 * - Linting does not affect a run. It compiles nothing further, because the order of compilation decides the ids of closures.
 */

/**
 * Six kinds of Elixir's warnings are given: an unused variable or private function, a clause after one whose arguments are all
 * variables, clauses that are not together, an undefined attribute, and `@impl` on a function that is no callback. Code that a
 * macro generates or that is compiled during the run gets none, and neither does a module that uses something unsupported.
 *
 * @difference Compilation
 */

import type { Term } from "#beam/kernel/index.ts";
import { activeProgram, type Definition, type ElixirModule, findModule } from "../runtime/modules.ts";
import type { Ast, Variable } from "../syntax/ast.ts";
import type { Problem } from "../syntax/compile-error.ts";
import { moduleText } from "../terms/kinds.ts";
import { type ClauseHead, outermost, type UnreachableClause, unreachableClauses } from "./clauses.ts";

export type Lint = Pick<Problem, "line" | "message">;

/** A `def` as it stands in the source. */
export interface WrittenDefinition extends ClauseHead {
  readonly definition: Definition;
  /** How many of its arguments have defaults. */
  readonly defaults: number;
  /** The value of the `@impl` before it. */
  readonly impl: Term;
  /** How many clauses the function has before it, generated ones included. */
  readonly clausesBefore: number;
  readonly hasUnquote: boolean;
}

/** The attributes that Elixir or ExUnit defines. They are never reported as undefined, even if our library lacks them. */
const BUILT_IN_ATTRIBUTE =
  /^(_.*|ex_unit_.*|(module|type|short)?doc|spec|typep?|opaque|(macro)?callback|impl|(module|describe)?tag|vsn|file|nifs)$/;

const IF_SHADOWING =
  "there is a variable with the same name in the context, use the pin operator (^) to match on it or prefix this variable with underscore if it is not meant to be used";
const IF_NEW = "if the variable is not meant to be used, prefix it with an underscore";

/**
 * The key under which a variable's uses are tracked. A macro copies its arguments, so a variable that passed through one is keyed
 * by line and name.
 */
const identityOf = (variable: Variable): unknown =>
  variable.meta === undefined ? variable : `${variable.line} ${variable.name}`;

// Checks that a function with `@impl` is a callback of one of its module's behaviours.

/** The standard library's behaviours whose callbacks are all known, each with the callbacks that our library does not declare for it. */
const FURTHER_CALLBACKS: ReadonlyMap<string, readonly string[]> = new Map([
  ["Elixir.Access", []],
  ["Elixir.Application", ["config_change/3", "start_phase/3"]],
  ["Elixir.Collectable", []],
  ["Elixir.DynamicSupervisor", []],
  ["Elixir.Enumerable", []],
  ["Elixir.Exception", ["blame/2"]],
  ["Elixir.GenServer", ["format_status/2"]],
  ["Elixir.Inspect", []],
  ["Elixir.String.Chars", []],
  ["Elixir.Supervisor", []],
]);

/** The callbacks of a behaviour, as `name/arity`; undefined if they are not all known. */
function callbacksOf(behaviour: string): readonly string[] | undefined {
  const further = FURTHER_CALLBACKS.get(behaviour);
  if (further !== undefined) return [...(findModule(behaviour)?.callbacks ?? []), ...further];
  const module = activeProgram().modules.get(behaviour);
  return module?.functions.has("behaviour_info/1") === true ? module.callbacks : undefined;
}

/** Returns the `@impl` check for a module's definitions. Create it when the module has compiled, and call it when all modules have. */
function callbackChecker({ behaviours = [] }: ElixirModule): (written: WrittenDefinition) => Lint | [] {
  // A script may define a behaviour again further down.
  const known = new Map(behaviours.map((name) => [name, activeProgram().modules.get(name)?.callbacks]));
  return ({ definition: { kind, name, arity }, defaults, impl, line }) => {
    if (impl !== true && typeof impl !== "string") return [];
    const subject = `${kind.startsWith("defmacro") ? "macro" : "function"} ${name}/${arity}`;
    const got = `got "@impl ${impl === true ? impl : moduleText(impl)}" for ${subject} but`;
    if (kind.endsWith("p"))
      return {
        line,
        message: `${subject} is private, @impl attribute is always discarded for private functions/macros`,
      };
    if (behaviours.length === 0) return { line, message: `${got} no behaviour was declared` };
    if (impl !== true && !behaviours.includes(impl))
      return { line, message: `${got} this behaviour was not declared with @behaviour` };
    const keys = Array.from({ length: defaults + 1 }, (_, left) => [
      `${name}/${arity - left}`,
      `MACRO-${name}/${arity - left + 1}`,
    ]).flat();
    const mayHaveIt = (behaviour: string): boolean =>
      (known.get(behaviour) ?? callbacksOf(behaviour))?.some((key) => keys.includes(key)) ?? true;
    if ((impl === true ? behaviours : [impl]).some(mayHaveIt)) return [];
    const claim = impl === true ? "no behaviour specifies" : "this behaviour does not specify";
    return { line, message: `${got} ${claim} such callback` };
  };
}

/** The lints of one of the user's source files. */
export class FileLints {
  readonly file: string;
  /** The linter of the code outside the file's modules. */
  readonly topLevel: Linter = new Linter(this);
  /** For each compiled module, a function that returns its lints. They are called last, because a behaviour may follow its implementation. */
  readonly modules: (() => Lint[])[] = [];
  private readonly names = new Set<string>();

  constructor(file: string) {
    this.file = file;
  }

  /** Records the name and line of a variable or call. It is called for each node of the source's syntax tree. */
  noteWritten(ast: Ast): void {
    if (ast.kind === "variable") this.names.add(`${ast.line} ${ast.name}`);
    if (ast.kind === "call" && typeof ast.target === "string") this.names.add(`${ast.line} ${ast.target}`);
  }

  /** Whether the source has this name on this line. That excludes most generated code, which has the line of its macro's call. */
  isWritten(name: string, line: number): boolean {
    return this.names.has(`${line} ${name}`);
  }

  /** Returns the file's lints, sorted by line. Call it once, while the compiled program is the active one. */
  collect(): Problem[] {
    const all = [...this.modules.splice(0).flatMap((lints) => lints()), ...this.topLevel.inBody()];
    const distinct = new Map(
      all.map((lint) => [`${lint.line} ${lint.message}`, { file: this.file, ...lint }]),
    );
    return [...distinct.values()].sort((a, b) => a.line - b.line);
  }
}

/** Collects the lints of one module, or of the code outside any module. */
export class Linter {
  readonly source: FileLints;
  /** False once the compiler has met something unsupported. It may then have skipped code that uses variables and functions. */
  isComplete = true;
  /** Attributes that may be read without a value. */
  readonly registered = new Set<string>();
  /** The "unused" lint of each bound variable; null once the variable has been read. */
  private readonly variables = new Map<unknown, Lint | null>();
  private readonly attributes: Lint[] = [];
  private readonly definitions: WrittenDefinition[] = [];
  private readonly callees = new Map<Definition, Set<Definition>>();
  private readonly clauses: (readonly [Definition, UnreachableClause])[] = [];

  constructor(source: FileLints) {
    this.source = source;
  }

  noteBinding(variable: Variable, isShadowing: () => boolean): void {
    const { name, line, context } = variable;
    if (context !== null || name.startsWith("_") || !this.source.isWritten(name, line)) return;
    // The patterns of `receive` and `rescue` are compiled more than once.
    if (this.variables.has(identityOf(variable))) return;
    const message = `variable "${name}" is unused (${isShadowing() ? IF_SHADOWING : IF_NEW})`;
    this.variables.set(identityOf(variable), { line, message });
  }

  noteUse(variable: Variable): void {
    this.variables.set(identityOf(variable), null);
  }

  noteUndefinedAttribute(name: string, line: number): void {
    if (BUILT_IN_ATTRIBUTE.test(name) || this.registered.has(name) || !this.source.isWritten(name, line))
      return;
    const message = `undefined module attribute @${name}, please remove access to @${name} or explicitly set it before access`;
    this.attributes.push({ line, message });
  }

  noteDefinition(written: WrittenDefinition): void {
    const words = [written.definition.kind, "defguard", "defguardp"];
    if (words.some((word) => this.source.isWritten(word, written.line))) this.definitions.push(written);
  }

  noteCall(caller: Definition | undefined, callee: Definition): void {
    if (caller?.module === callee.module)
      this.callees.set(caller, (this.callees.get(caller) ?? new Set<Definition>()).add(callee));
  }

  /** Checks the clauses of a `case`, `fn`, `receive` or `with`. Elixir checks them only inside a function. */
  noteClauses(owner: Definition | undefined, clauses: readonly ClauseHead[]): void {
    if (owner === undefined) return;
    for (const lint of unreachableClauses(clauses, "this clause")) this.clauses.push([owner, lint]);
  }

  inBody(): Lint[] {
    return this.isComplete
      ? [...[...this.variables.values()].flatMap((lint) => lint ?? []), ...this.attributes]
      : [];
  }

  /**
   * Finishes the module's lints. `calledByName` lists the private functions that need no caller: that of `@on_load`, and
   * overridable ones.
   */
  finishModule(module: ElixirModule, calledByName: readonly string[]): void {
    if (!this.isComplete) return;
    const reached = new Set(
      [...module.functions].flatMap(([key, one]) =>
        one.kind !== "defp" || calledByName.includes(key) ? one : [],
      ),
    );
    for (const caller of reached) for (const callee of this.callees.get(caller) ?? []) reached.add(callee);
    // Elixir drops unused private functions and private macros before it checks clauses.
    const isKept = (one: Definition): boolean => reached.has(one) && one.kind !== "defmacrop";
    const unreachable = this.clauses.flatMap(([owner, clause]) => (isKept(owner) ? clause : []));
    const lints = [...this.inBody(), ...ungroupedClauses(this.definitions, this.source.file)];
    for (const [definition, written] of byDefinition(this.definitions)) {
      const key = keyOf(definition);
      if (isKept(definition)) unreachable.push(...unreachableClauses(written, `this clause for ${key}`));
      else if (definition.kind === "defp" && module.functions.get(key) === definition)
        lints.push({ line: definition.line ?? 0, message: `function ${key} is unused` });
    }
    lints.push(...outermost(unreachable));
    const check = callbackChecker(module);
    this.source.modules.push(() => [...lints, ...this.definitions.flatMap(check)]);
  }
}

const keyOf = ({ name, arity }: Definition): string => `${name}/${arity}`;

function byDefinition(all: readonly WrittenDefinition[]): Map<Definition, WrittenDefinition[]> {
  const groups = new Map<Definition, WrittenDefinition[]>();
  for (const written of all) {
    if (!groups.has(written.definition)) groups.set(written.definition, []);
    groups.get(written.definition)?.push(written);
  }
  return groups;
}

/** Warns of clauses of one function that are not adjacent. As in Elixir, a definition with `unquote` is ignored. */
function ungroupedClauses(all: readonly WrittenDefinition[], file: string): Lint[] {
  const latest = new Map<Definition, WrittenDefinition>();
  let previous: Definition | undefined;
  return all.flatMap((written) => {
    const { definition, line, hasUnquote, clausesBefore } = written;
    const earlier = latest.get(definition);
    const before = previous;
    latest.set(definition, written);
    if (hasUnquote) return [];
    previous = definition;
    const followsWritten =
      earlier !== undefined &&
      !earlier.hasUnquote &&
      clausesBefore === earlier.clausesBefore + Number(earlier.body !== undefined);
    if (!followsWritten || before === definition) return [];
    const shared = before?.name === definition.name ? "name" : "name and arity (number of arguments)";
    const head = `"${definition.kind} ${keyOf(definition)}"`;
    const message = `clauses with the same ${shared} should be grouped together, ${head} was previously defined (${file}:${definition.line})`;
    return { line, message };
  });
}
