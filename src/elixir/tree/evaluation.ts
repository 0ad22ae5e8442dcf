/** The state of one evaluation of a project, under one set of flipped assumptions. */

import { Raise, type Term } from "#beam/kernel/index.ts";
import { newScope } from "../compiler/library.ts";
import type { Scope } from "../compiler/scope.ts";
import type { ProjectFile } from "../project/bundle.ts";
import { traced } from "../runtime/errors.ts";
import { elixirText } from "../runtime/execution.ts";
import type { Ast } from "../syntax/ast.ts";
import { CompileError } from "../syntax/compile-error.ts";
import type { ElixirMap, Tuple } from "../terms/kinds.ts";
import { Assumptions } from "./assumptions.ts";
import type { Sources } from "./sources.ts";
import { briefly, describe, hasUnknown, type Place, placeText, type Unknown, unknown } from "./unknown.ts";

export interface Clause {
  readonly patterns: readonly Ast[];
  readonly guard: Ast | undefined;
  readonly body: Ast;
  /** Of a `def`. */
  readonly line?: number;
}

export interface UserFunction {
  readonly isMacro: boolean;
  readonly clauses: (Clause & { readonly env: Env })[];
  /** In place of clauses. */
  readonly run?: (args: Tuple) => Term;
  /** What `super` calls. */
  readonly overridden?: UserFunction | undefined;
  isOverridable?: boolean;
}

export interface UserModule {
  readonly name: string;
  readonly source: ProjectFile;
  /** By `name/arity`. */
  readonly functions: Map<string, UserFunction>;
  /** Replaced on each change, since every clause keeps the attributes that it was defined under. */
  attributes: ReadonlyMap<string, Term>;
  readonly accumulating: Set<string>;
  /** The modules of its `use` and `@behaviour` lines. */
  readonly behaviours: Set<Term>;
  struct?: ElixirMap;
}

export interface Env {
  readonly run: Evaluation;
  readonly module: UserModule;
  /** The compiler's, for aliases and the library's macros. */
  scope: Scope;
  imports: readonly string[];
  readonly variables: Map<string, Term>;
  /** Set inside a function. */
  readonly function?: { readonly attributes: ReadonlyMap<string, Term>; readonly own: UserFunction };
}

/** What the evaluation records in place of starting a process. */
export interface Process {
  readonly place: Place;
  readonly module: string;
  readonly name: Term;
  /** Of a supervisor: its flags, by the keys of OTP's map. */
  readonly flags?: ReadonlyMap<string, Term>;
  readonly children: Child[];
}

export interface Child {
  readonly spec: ElixirMap | undefined;
  readonly process: Process | undefined;
  /** Completes a sentence about the child. Without a `spec` it is the whole sentence. */
  readonly remark?: string;
  readonly isLeftOut?: boolean;
}

/** The parts of the interpreter that call each other. */
export interface Interpreter {
  readonly evaluate: (ast: Ast, env: Env) => Term;
  readonly apply: (run: Evaluation, module: Term, name: string, args: Tuple) => Term;
  readonly findModule: (run: Evaluation, name: Term) => UserModule | undefined;
}

/** Replaces a function of the library. It answers `undefined` to leave the call to the general rule. */
export type StandIn = (run: Evaluation, args: Tuple) => Term;

/** Ends the import. Elixir code cannot rescue it. */
export class Refusal extends Error {}

/**
 * Steps of one evaluation of Elixir code, after which it counts as an endless loop.
 * @limit Supervision trees
 */
const STEPS_MAX = 2_000_000;

export class Evaluation {
  readonly sources: Sources;
  readonly interpreter: Interpreter;
  readonly assumptions: Assumptions;
  readonly modules = new Map<string, UserModule>();
  /** Modules that are defined in a file that was read, and whose bodies have not run. */
  readonly pending = new Map<string, () => void>();
  readonly loadedFiles = new Set<ProjectFile>();
  /** The application environment, environment variables and persistent terms, by a key that names the kind. */
  readonly settings = new Map<string, Term>();
  /** By pid, in the order in which their starts ended. */
  readonly processes = new Map<Term, Process>();
  /** The active calls, outermost first. */
  readonly stack: UserFunction[] = [];
  readonly notes = new Set<string>();
  /** For each error that was passed over, the questions before it, latest first. */
  readonly failures: { readonly text: string; readonly questions: readonly string[] }[] = [];
  /** The line that ran last. */
  place: Place = { file: "", line: 1 };
  /** `__CALLER__`. */
  caller: Env | undefined = undefined;
  /** The latest list named `children` that was handed to a function whose code is missing. */
  handedOver: Tuple | undefined = undefined;
  /** The latest result of `Supervisor.init/2`. */
  initialised: Term = undefined;
  supervisorDepth = 0;
  childCount = 0;
  steps = 0;
  serial = 0;

  constructor(sources: Sources, interpreter: Interpreter, flips: ReadonlySet<string>) {
    this.sources = sources;
    this.interpreter = interpreter;
    this.assumptions = new Assumptions(flips, () => this.place);
  }

  spend(steps: number): void {
    this.steps += steps;
    if (this.steps > STEPS_MAX) this.refuse("the code runs too long, and was stopped as an endless loop");
  }

  refuse(reason: string): never {
    throw new Refusal(`${placeText(this.place)}: ${reason}`);
  }

  note(text: string): void {
    this.notes.add(`${placeText(this.place)}: ${text}`);
  }

  unknown(label: string, stem?: string): Unknown {
    return unknown(label, this.place, stem === undefined ? {} : { stem });
  }

  /** The result of a call that is not made. */
  resultOf(callee: string, args: Tuple): Term {
    const name = callee === ":elixir.range" ? ".." : callee.replace(/^(Kernel|String\.Chars)\./, "");
    const texts = args.map(briefly);
    const isOperator = args.length === 2 && /^\W+$/.test(name);
    const result = this.unknown(isOperator ? `(${texts.join(` ${name} `)})` : `${name}(${texts.join(", ")})`);
    const comparison = /^[<>]=?$/.test(name) && { operator: name, operands: texts.join(", ") };
    return this.assumptions.resolved(comparison ? { ...result, comparison } : result);
  }

  /** The body of a loop over an unknown list is not evaluated, and may be what adds children to a started supervisor. */
  skipLoop(list: Term): void {
    const mayAdd =
      [...this.processes.values()].some(({ flags }) => flags !== undefined) &&
      this.stack.at(-1)?.clauses[0]?.env.module.source.text.includes("start_child");
    if (mayAdd)
      this.note(
        `skipped a loop over ${describe(list)}, which is known only at run time, and any children that it starts.`,
      );
  }

  /** The module whose function is running. */
  owner(): string {
    return this.stack.at(-1)?.clauses[0]?.env.module.name ?? TOP_LEVEL;
  }

  apply(module: Term, name: string, args: Tuple): Term {
    return this.interpreter.apply(this, module, name, args);
  }

  findModule(name: Term): UserModule | undefined {
    return this.interpreter.findModule(this, name);
  }

  /** Records an error of the user's code and returns its text. Anything else is thrown again. */
  fail(thrown: unknown): string {
    const text = this.textOf(thrown);
    this.failures.push({ text, questions: [...this.assumptions.asked.keys()].reverse() });
    return text;
  }

  private textOf(thrown: unknown): string {
    const [problem] = thrown instanceof CompileError ? thrown.problems : [];
    if (problem !== undefined) return `${placeText(problem)}: ${problem.message}`;
    if (!(thrown instanceof Raise)) throw thrown;
    const { class: kind, reason, stack } = traced(thrown);
    const banner = hasUnknown([reason])
      ? `${kind} ${describe(reason)}`
      : elixirText("Elixir.Exception", "format_banner", [kind, reason, stack]).replace(/^\*\* /, "");
    return `${placeText(this.place)}: ${banner.replace(/\s+/g, " ").trim().slice(0, 200)}`;
  }
}

export const isUsersError = (thrown: unknown): boolean =>
  thrown instanceof Raise || thrown instanceof CompileError;

export const evaluate = (ast: Ast, env: Env): Term => env.run.interpreter.evaluate(ast, env);

/** An environment whose variables, aliases and imports do not leak into this one. */
export const inner = (env: Env): Env => ({ ...env, variables: new Map(env.variables) });

export function locate(env: Env, line: number): void {
  if (line > 0) env.run.place = { file: env.module.source.file, line };
}

export function newModule(name: string, source: ProjectFile): UserModule {
  const accumulating = new Set(["before_compile"]);
  return { name, source, functions: new Map(), attributes: new Map(), accumulating, behaviours: new Set() };
}

/** The module of the code outside any module, which may have functions and attributes when it is a pasted fragment. */
export const TOP_LEVEL = "Elixir.Pasted";

export function topLevelOf(run: Evaluation, source: ProjectFile): Env {
  const scope = newScope(source.file, "", new Map());
  scope.module = { name: TOP_LEVEL, functions: new Map() };
  return { run, module: newModule(TOP_LEVEL, source), scope, imports: [], variables: new Map() };
}
