/** What is known at a place in the source: variables, aliases, imports, and the module and function being compiled. */

import type { Term } from "#beam/kernel/index.ts";
import type { Linter } from "../lints/linter.ts";
import { lineProbe } from "../runtime/line-probes.ts";
import { MACHINE } from "../runtime/machine.ts";
import type { Definition, ElixirModule } from "../runtime/modules.ts";
import { raiseUnsupported } from "../runtime/unsupported.ts";
import type { Ast, Variable } from "../syntax/ast.ts";
import { CompileError, type Problem } from "../syntax/compile-error.ts";
import type { Tuple } from "../terms/kinds.ts";
import { listOf } from "../terms/lists.ts";
import type { Builder, Operand } from "./builder.ts";

export const KERNEL = "Elixir.Kernel";

/** The module of a script's own expressions, in a stack trace. */
const SCRIPT_MODULE = "elixir_compiler_0";

/** What compiling an expression in tail position gives when it has already returned. */
export const RETURNED: Operand = "";

export interface Reference extends Problem {
  readonly module: string;
  /** `name/arity`. */
  readonly key: string;
}

/** One source file in compilation. */
export interface Unit {
  readonly file: string;
  /** What the ids of its closures begin with. It is empty for the library, whose functions are compiled on first use. */
  readonly prefix: string;
  readonly modules: Map<string, ElixirModule>;
  /** Remote calls, which are checked once all modules are known. */
  readonly references: Reference[];
  readonly unsupported: Problem[];
  readonly compile: (ast: Ast, scope: Scope, isTail: boolean) => Operand;
  /** Counts the macro expansions and evaluations outside functions. */
  count: number;
  /** `file`, as all its stack trace entries share it. */
  fileCharlist?: Term;
  /** Set where code is expanded only for the effects of its macros, before all functions are known. */
  readonly isTrial?: boolean;
  /** Set for an entry of a console. */
  isConsoleEntry?: true;
  /** Set for an entry or a script of a console: the modules that there were before it. */
  modulesBefore?: ReadonlyMap<string, ElixirModule>;
  /** Set for a notebook's cell: the variables that its code reads, as they were bound. */
  variablesRead?: Set<Variable>;
  /** Set once its code has asked which variables exist, or may do so while it runs. */
  listsVariables?: boolean;
  /** Its code compiles in Elixir, so any error is the simulator's, and makes only that module unsupported. */
  isDependency?: boolean;
}

export interface Import {
  readonly module: string;
  readonly accepts: (definition: Definition) => boolean;
}

export interface Binding {
  readonly key: string;
  readonly variable: Variable;
  readonly operand: Operand;
  /** Undefined for a variable of the script, which does not exist yet when a module is compiled. */
  readonly builder: Builder | undefined;
  /** Of a variable of the script: computes its value at compile time. Undefined if only the run can. */
  readonly early?: (() => Term) | undefined;
  readonly next: Binding | undefined;
}

export interface FunctionScope {
  readonly definition: Definition;
  /** The module's attributes where the clause was defined. */
  readonly attributes: ReadonlyMap<string, Term>;
  /** What `super` calls. */
  readonly overridden: Definition | undefined;
}

export function keyOf({ name, context, meta }: Variable): string {
  return `${name} ${String(meta?.["counter"] ?? context)}`;
}

export const quotedAlias = (name: string): string => `quoted ${name}`;

export class Scope {
  readonly unit: Unit;
  builder: Builder;
  bindings: Binding | undefined = undefined;
  /** One that a macro made is also there under `quotedAlias(name)`. */
  aliases: ReadonlyMap<string, string> = new Map();
  /** The latest first. */
  imports: readonly Import[] = [{ module: KERNEL, accepts: () => true }];
  /** The modules whose macros may be called. */
  requires: readonly string[] = ["Elixir.Application", KERNEL];
  module: ElixirModule | undefined = undefined;
  function: FunctionScope | undefined = undefined;
  /** Inside an anonymous function: its stack trace entries, which get its name and arity once those are known. */
  anonymousEntries: Term[][] | undefined = undefined;
  context: "match" | "guard" | null = null;
  /** Whether this is a script's own sequence of expressions, outside any branch. */
  isTopLevel = false;
  /** An import that is unsupported, and is therefore the likelier cause of an error after it. */
  failedImport: Problem | undefined = undefined;
  /** The line of the nearest enclosing node that has one. */
  line = 1;
  /** How many expressions enclose this place. */
  depth = 0;
  /** Undefined unless this is the user's own code. */
  linter: Linter | undefined = undefined;

  constructor(unit: Unit, builder: Builder) {
    this.unit = unit;
    this.builder = builder;
  }

  /** A scope whose variables, aliases and imports do not leak into this one. */
  child(changes: Partial<Scope> = {}): Scope {
    return Object.assign(new Scope(this.unit, this.builder), this, { isTopLevel: false }, changes);
  }

  /** The scope for code that runs now, before the script does. */
  beforeRun(): Scope {
    const scope = this.child({ bindings: undefined, anonymousEntries: undefined });
    for (const binding of this.visible())
      scope.bindings = { ...binding, builder: undefined, next: scope.bindings };
    return scope;
  }

  value(ast: Ast): Operand {
    return this.unit.compile(ast, this, false);
  }

  values(asts: readonly Ast[]): Operand[] {
    return this.sideBySide(asts, (ast) => this.value(ast));
  }

  /** Arguments do not see each other's variables, but the code after them sees all. */
  sideBySide<Item, Result>(items: readonly Item[], compile: (item: Item, index: number) => Result): Result[] {
    const before = this.bindings;
    let after = before;
    const results = items.map((item, index) => {
      const result = compile(item, index);
      const added: Binding[] = [];
      for (let one = this.bindings; one !== undefined && one !== before; one = one.next) added.push(one);
      after = added.reduceRight<Binding | undefined>((next, one) => ({ ...one, next }), after);
      this.bindings = before;
      return result;
    });
    this.bindings = after;
    return results;
  }

  /** Compiles the expression so that the function returns its value. */
  tail(ast: Ast): void {
    const operand = this.unit.compile(ast, this, true);
    if (operand !== RETURNED) this.builder.add({ kind: "exit", code: `return ${operand}` });
  }

  /** Different for each macro expansion that one function's variables can come from. */
  nextCounter(): number {
    return this.function === undefined ? -++this.unit.count : ++this.builder.owner.count;
  }

  /** A variable that no source text can name. */
  fresh(): Variable {
    return {
      kind: "variable",
      name: "value",
      context: KERNEL,
      line: 0,
      meta: { counter: this.nextCounter() },
    };
  }

  bind(variable: Variable, operand: Operand, early?: Binding["early"]): void {
    const { builder, bindings } = this;
    this.linter?.noteBinding(variable, () => this.has(variable));
    this.bindings = { key: keyOf(variable), variable, operand, builder, early, next: bindings };
  }

  /** The latest binding of each variable. */
  visible(): Binding[] {
    const found = new Map<string, Binding>();
    for (let one = this.bindings; one !== undefined; one = one.next)
      if (!found.has(one.key)) found.set(one.key, one);
    return [...found.values()];
  }

  /** For `binding()` and its like, whose result depends on variables that the code does not name. */
  listVariables(): Variable[] {
    this.unit.listsVariables = true;
    return this.visible().map(({ variable }) => variable);
  }

  has(variable: Variable): boolean {
    return this.find(variable) !== undefined;
  }

  private find(variable: Variable): Binding | undefined {
    const key = keyOf(variable);
    let binding = this.bindings;
    while (binding !== undefined && binding.key !== key) binding = binding.next;
    return binding;
  }

  /** For where any variable may be read by code that is not compiled here, such as a later entry of the console. */
  markVariablesUsed(): void {
    for (let one = this.bindings; one !== undefined; one = one.next) this.linter?.noteUse(one.variable);
  }

  read(variable: Variable): Operand {
    const binding = this.find(variable) ?? this.fail(`undefined variable "${variable.name}"`, variable.line);
    this.linter?.noteUse(binding.variable);
    this.unit.variablesRead?.add(binding.variable);
    if (binding.builder !== undefined) return operandIn(this.builder, binding);
    const value = binding.early?.();
    if (value !== undefined) return this.builder.constant(value);
    return this.unsupported(`using the script's variable "${variable.name}" in a module`, variable.line);
  }

  /** Call it before code that can raise, so that the error has this line. */
  locate(line: number): void {
    const { builder } = this;
    const at = line || this.line;
    if (this.unit.prefix === "" || this.context === "guard" || builder.lineSet === at) return;
    builder.add({ kind: "code", code: `${builder.use(MACHINE)}.at=${builder.use(this.stackEntry(at))}` });
    const probe = this.function && lineProbe(this.unit.file, at, this.function.definition.module);
    if (probe !== undefined) builder.add({ kind: "code", code: builder.apply(probe) });
    builder.lineSet = at;
  }

  stackEntry(line: number): Tuple {
    const { name = this.module === undefined ? "__FILE__" : "__MODULE__", arity = 1 } =
      this.function?.definition ?? {};
    this.unit.fileCharlist ??= listOf([...this.unit.file].map((character) => character.codePointAt(0)));
    const file = this.unit.fileCharlist;
    const location =
      this.unit.prefix === ""
        ? []
        : [
            ["file", file],
            ["line", line],
          ];
    const entry = [this.module?.name ?? SCRIPT_MODULE, name, arity, listOf(location)];
    this.anonymousEntries?.push(entry);
    return entry;
  }

  fail(message: string, line = 0, kind = "CompileError"): never {
    throw new CompileError(kind, [{ file: this.unit.file, line: line || this.line, message }]);
  }

  /** Adds to the warnings. */
  warnUnsupported(what: string, line: number): Problem {
    const problem = { file: this.unit.file, line: line || this.line, message: what };
    this.unit.unsupported.push(problem);
    if (this.linter !== undefined) this.linter.isComplete = false;
    return problem;
  }

  /** Warns, and compiles to code that raises when it is reached. */
  unsupported(what: string, line: number): Operand {
    const problem = this.warnUnsupported(what, line);
    this.locate(line);
    return this.builder.assign(this.builder.apply(() => raiseUnsupported(what, problem)));
  }

  /**
   * What is unsupported, if that is the cause of an error. Anything else is thrown again.
   * `known` is how many things were unsupported before the failed code.
   */
  causeOf(thrown: unknown, known: number): Problem {
    if (!(thrown instanceof CompileError)) throw thrown;
    if (this.linter !== undefined) this.linter.isComplete = false;
    const { unsupported, file } = this.unit;
    const [first] = thrown.problems;
    if (thrown.kind === "unsupported" && first !== undefined) {
      unsupported.push(first);
      return first;
    }
    const cause = unsupported.slice(known).find((one) => one.file === file) ?? this.failedImport;
    if (this.unit.isDependency === true && first !== undefined)
      return (
        cause ?? { ...first, message: `code of a dependency that does not compile here (${first.message})` }
      );
    if (cause === undefined || first?.file !== file) throw thrown;
    return cause;
  }
}

function operandIn(builder: Builder, binding: Binding): Operand {
  if (builder === binding.builder || builder.outer === undefined) return binding.operand;
  const outside = operandIn(builder.outer, binding);
  const [value] = builder.outer.valuesOf([outside]) ?? [];
  if (value !== undefined) return builder.constant(value);
  if (!builder.captured.includes(outside)) builder.captured.push(outside);
  return `$0[${builder.captured.indexOf(outside)}]`;
}
