/** Compiles code at the request of running code, which is a process or, at compile time, a macro or a module's body. */

/**
 * A module that is defined in a function, or by `Module.create`, has the variables, process dictionary and environment of
 * the caller.
 *
 * @difference Compilation
 */

import { type Context, Raise, type Term } from "#beam/kernel/index.ts";
import { copySettings, environmentRows } from "../natives/settings.ts";
import { isTestModule, queueTestModule } from "../natives/test-queue.ts";
import { CHANGE_KINDS, changeCode, digestOf, type OpenProgram } from "../runtime/code-changes.ts";
import { deleteStored, dictionaryOf, NODE_STORE, putStored, storedRows } from "../runtime/dictionary.ts";
import { raiseMessage } from "../runtime/errors.ts";
import { atCompileTime } from "../runtime/execution.ts";
import { MACHINE } from "../runtime/machine.ts";
import { activeProgram } from "../runtime/modules.ts";
import { COMPILE_TIME_OUTPUT, writeOutput } from "../runtime/output.ts";
import { raiseUnsupported } from "../runtime/unsupported.ts";
import { CompileError, type Problem } from "../syntax/compile-error.ts";
import { stringOf } from "../terms/binaries.ts";
import { moduleText, type Tuple } from "../terms/kinds.ts";
import { CALLERS } from "./compile-time.ts";
import { compilerContext } from "./compiler-process.ts";
import type { Unit } from "./scope.ts";

/** What the new code gets in place of the same fields of the unit that it stands in. */
export type Target = Pick<Unit, "prefix" | "modules" | "references" | "unsupported">;

const SYNTAX_ERRORS = ["SyntaxError", "TokenMissingError", "MismatchedDelimiterError"];

/** Raises what Elixir's compiler raises. */
export function raiseCompileError(thrown: unknown): never {
  if (!(thrown instanceof CompileError)) throw thrown;
  if (thrown.cause instanceof Raise) throw thrown.cause;
  const { kind, problems, module } = thrown;
  const subject = module === undefined ? "file" : `module ${moduleText(module)}`;
  const { file, line, message } = problems[0] as Problem;
  if (kind === "unsupported") raiseUnsupported(message, { file, line });
  const isSyntax = SYNTAX_ERRORS.includes(kind);
  if (!isSyntax && kind !== "CompileError") raiseMessage(kind, message);
  if (!isSyntax) writeOutput("stderr", stringOf(`error: ${message}\n  ${file}:${line}\n\n`));
  throw new Raise("error", {
    __struct__: `Elixir.${kind}`,
    __exception__: true,
    file: stringOf(file),
    line: isSyntax ? line : 0,
    description: stringOf(isSyntax ? message : `cannot compile ${subject} (errors have been logged)`),
  });
}

/** The rows of a process's dictionary that user code has put there. The others would differ in every run. */
const dictionaryRows = (ctx: Context): Tuple[] =>
  storedRows(ctx, dictionaryOf(ctx.self)).filter(
    ([key]) => typeof key !== "string" || !/^(\$|rand_seed$)/.test(key),
  );

function replaceDictionary(ctx: Context, rows: readonly Tuple[]): void {
  for (const [key] of dictionaryRows(ctx)) deleteStored(ctx, dictionaryOf(ctx.self), key);
  for (const [key, value] of rows) putStored(ctx, dictionaryOf(ctx.self), key, value);
}

/** What compiling has done besides its result. In Elixir, a module's body runs in the process that defines it. */
type Effects = readonly [output: Tuple[], settings: Tuple[], dictionary: Tuple[], testModules: string[]];

function applyEffects(ctx: Context, [output, settings, dictionary, testModules]: Effects): void {
  for (const [device, text] of output) writeOutput(device, text);
  for (const [key, value] of settings) putStored(ctx, NODE_STORE, key, value);
  replaceDictionary(ctx, dictionary);
  for (const name of testModules) queueTestModule(ctx, name);
}

/** Returns the function that running code calls. `compile` must depend only on its arguments, which are plain data. */
export function lateCompiler(
  kind: string,
  compile: (target: Target, ...args: Term[]) => Term,
): (...args: Term[]) => Term {
  CHANGE_KINDS.set(kind, (program, environment, dictionary, ...args) => {
    const changedSettings = copySettings(program.unchanged ?? program, program, environment as Tuple[]);
    const compiler = compilerContext(program, "");
    replaceDictionary(compiler, dictionary as Tuple[]);
    const target = { prefix: `${program.id}:`, modules: program.modules, references: [], unsupported: [] };
    COMPILE_TIME_OUTPUT.length = 0;
    const before = new Set(program.modules.values());
    const result = atCompileTime(() => compile(target, ...args));
    const defined = [...program.modules.values()].filter((module) => !before.has(module));
    // The process has reached whatever a module's body has reached.
    for (const module of defined)
      if (module.unsupported !== undefined) throw new CompileError("unsupported", [module.unsupported]);
    const testModules = defined.filter(isTestModule).map(({ name }) => name);
    return [
      result,
      [COMPILE_TIME_OUTPUT.splice(0), changedSettings(), dictionaryRows(compiler), testModules],
    ];
  });
  return (...args) => {
    const ctx = MACHINE.context;
    try {
      if (ctx === undefined) return compile(currentTarget(), ...args);
      const inputs = [environmentRows(ctx), dictionaryRows(ctx), ...args];
      const [result, effects] = changeCode(ctx, kind, inputs) as [Term, Effects];
      applyEffects(ctx, effects);
      return result;
    } catch (thrown) {
      // A compile error at compile time ends the compilation, with its own place.
      if (ctx === undefined && thrown instanceof CompileError) throw thrown;
      return raiseCompileError(thrown);
    }
  };
}

function currentTarget(): Target {
  const { unit } = CALLERS.at(-1) ?? raiseUnsupported("compiling code outside a process");
  const { references, unsupported } = unit;
  const { id, modules } = activeProgram() as OpenProgram;
  return {
    prefix: `${id}:${digestOf([unit.prefix, String(unit.count++)])}:`,
    modules,
    references,
    unsupported,
  };
}
