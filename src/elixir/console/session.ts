/**
 * Compiles source for a run that does what `iex -S mix` does: every node has the modules and starts a declared
 * application, and the first node's console evaluates the scripts. `library/console/session.ex` runs it.
 */

import type { Mfa, Module } from "#beam/kernel/index.ts";
import { CONSOLE_SESSION, type ConsoleSession } from "#beam/world/console.ts";
import type { Parameters } from "#beam/world/scenario.ts";
import { isSetting } from "../compiler/compilation.ts";
import { isDefinition, statementsOf } from "../compiler/top-level.ts";
import { PROJECT_DISKS } from "../natives/files.ts";
import type { Application } from "../project/application.ts";
import type { ProjectFile } from "../project/bundle.ts";
import { manifestOf, pathOf } from "../project/checkout.ts";
import { type CompiledProject, compileProject } from "../project/compile-project.ts";
import { isElixirFile, withoutRequiredFiles } from "../project/files.ts";
import { externalFun } from "../runtime/closures.ts";
import { CALLS_MAX, withConsoleLimit } from "../runtime/execution.ts";
import type { ElixirModule, Program } from "../runtime/modules.ts";
import { createElixirCode, spawnable } from "../runtime/processes.ts";
import { type Ast, isCall } from "../syntax/ast.ts";
import { CompileError } from "../syntax/compile-error.ts";
import { readSource } from "../syntax/read-source.ts";
import type { Parse } from "../syntax/syntax-node.ts";
import { withAdvice } from "../syntax/typing-mistakes.ts";
import { stringOf } from "../terms/binaries.ts";
import { moduleText, type Tuple } from "../terms/kinds.ts";
import { listOf } from "../terms/lists.ts";
import { compileScript, type Script, SESSION_SCRIPTS } from "./entries.ts";
import { suggestCalls } from "./suggestions.ts";

const SESSION = "elixir_session";
const MODULES_NAMED = 3;
const WARNINGS_SHOWN = 5;

const isMixFile = (file: string): boolean => /(^|\/)mix\.exs$/.test(file);

/** An alias or import at the very end can only be meant for the console. */
const isScript = (statements: readonly Ast[]): boolean =>
  statements.some((ast) => !isDefinition(ast) && !isSetting(ast)) ||
  ["alias", "import", "require"].some((name) => isCall(statements.at(-1), name));

/** Mix runs no script of its project, and a simulation runs its own on each node. */
function scriptsAmong(files: readonly ProjectFile[], parse: Parse): ProjectFile[] {
  const sources = files.filter(({ file }) => isElixirFile(file) && !/(^|\/)(config|deps)\//.test(file));
  if (sources.some(({ file, text }) => isMixFile(file) || /^\s*use MABEAM\.Simulation\b/m.test(text)))
    return [];
  try {
    return withoutRequiredFiles(sources).filter(
      (source) =>
        (sources.length === 1 || source.file.endsWith(".exs")) &&
        isScript(statementsOf(readSource(source, parse))),
    );
  } catch (thrown) {
    throw withAdvice(thrown, sources);
  }
}

/** The project's `.iex.exs`. */
function startupOf(files: readonly ProjectFile[]): ProjectFile | undefined {
  const file = manifestOf(files)?.startupFile;
  const text = files.find((one) => pathOf(one) === file)?.text;
  return file === undefined || text === undefined ? undefined : { file, text };
}

/** The result's program has the scripts' modules too. Throws a `CompileError`. */
export function compileSession(files: readonly ProjectFile[], parse: Parse): CompiledProject {
  return withConsoleLimit(() => {
    const sources = scriptsAmong(files, parse);
    const project = compileProject(files, parse, { scripts: sources.map(({ file }) => file) });
    const disk = PROJECT_DISKS.get(project.program);
    const scripts: Script[] = [];
    let { program, notes } = project;
    const startup = startupOf(files);
    if (startup !== undefined) {
      disk?.noteSource(startup.file);
      try {
        scripts.push({ ...compileScript(startup, 0, program, parse), isStartup: true });
        program = scripts[0]?.program ?? program;
      } catch (thrown) {
        // As in iex, the console opens without it.
        if (!(thrown instanceof CompileError)) throw thrown;
        notes = [...notes, `${startup.file} is not evaluated: ${thrown.message}`];
      }
    }
    for (const source of sources) {
      const script = compileScript(source, scripts.length, program, parse);
      scripts.push(script);
      program = script.program;
    }
    // Any entry may compile code.
    program.mayChange = true;
    if (disk !== undefined) PROJECT_DISKS.set(program, disk);
    SESSION_SCRIPTS.set(program, scripts);
    const all = [project, ...scripts];
    return {
      ...project,
      program,
      notes,
      warnings: all.flatMap(({ warnings }) => warnings),
      lints: all.flatMap(({ lints }) => lints),
    };
  });
}

/** In the order of the source, without those of dependencies and Mix. */
function ownModules({ foreignModules }: CompiledProject, { modules }: Program): ElixirModule[] {
  return [...modules.values()].filter(
    ({ name, file }) => file !== undefined && !isMixFile(file) && !foreignModules.has(name),
  );
}

const scriptsOf = ({ program }: CompiledProject): readonly Script[] => SESSION_SCRIPTS.get(program) ?? [];

const hasScript = (project: CompiledProject): boolean =>
  scriptsOf(project).some(({ isStartup }) => !isStartup);

/** Starts the applications of mix.exs. Without one, and without a script, a module with `use Application` declares one. */
export function declaredApplication(project: CompiledProject): Application {
  const { program, main, applications, notes, warnings } = project;
  const candidates = applications.length > 0 || hasScript(project) ? [] : ownModules(project, program);
  const callbacks = candidates.flatMap(({ name, behaviours }) =>
    behaviours?.includes("Elixir.Application") ? name : [],
  );
  return {
    code: (settings) => [...createElixirCode({ program, callsMax: CALLS_MAX, ...settings }).values()],
    simulation: null,
    boot: spawnable(externalFun(SESSION, "boot", 3), [main, listOf(applications), listOf(callbacks)]),
    nodes: 1,
    names: applications,
    guesses: [],
    // A failure is the console's to show, and the run goes on.
    checkers: [],
    actions: [],
    notes: [...notes, ...warnings.map(({ file, line, message }) => `${file}:${line}: ${message}`)],
  };
}

/** The first lines of the transcript, as `{kind, text}`. A script's own entry says that it was loaded. */
function greetingOf(project: CompiledProject, notes: readonly string[]): Tuple[] {
  const names = ownModules(project, project.program).map(({ name }) => moduleText(name));
  const loaded = names.length > MODULES_NAMED ? `${names.length} modules` : names.join(", ");
  const hiddenCount = notes.length - WARNINGS_SHOWN;
  return [
    ...(loaded === "" || hasScript(project) ? [] : [`Loaded ${loaded}.`]),
    ...notes.slice(0, WARNINGS_SHOWN).map((note) => `warning: ${note}`),
    ...(hiddenCount > 0 ? [`and ${hiddenCount} more`] : []),
  ].map((text) => ["notice", stringOf(text)]);
}

/** What one would type into iex to evaluate the script. */
const entryOf = ({ file }: ProjectFile): string => `import_file(${JSON.stringify(file)})`;

export interface SessionStart {
  /** Every node has it beside the application's code. */
  readonly module: Module;
  /** The application's first process, which opens the console first. */
  readonly boot: (node: number, parameters: Parameters) => Mfa;
}

export function sessionStart(project: CompiledProject, { boot, notes }: Application): SessionStart {
  const scripts = scriptsOf(project).map(({ source }) => source);
  const session: ConsoleSession = {
    scriptEntries: scripts.map(entryOf),
    files: new Set([...project.ownFiles, ...scripts.map(({ file }) => file)]),
    lints: project.lints,
    suggest: (node, entries) =>
      suggestCalls(node, (program) => ownModules(project, program), {
        scripts: scripts.flatMap((one) => (entries.includes(entryOf(one)) ? one.text : [])),
        entries,
      }),
  };
  const greeting = listOf(greetingOf(project, notes));
  const startupCount = scriptsOf(project).filter(({ isStartup }) => isStartup).length;
  const [module, name, [frames, ...rest]] = boot;
  return {
    module: { name: CONSOLE_SESSION, callbacks: session },
    boot(node) {
      const entries = listOf(
        session.scriptEntries.slice(0, node === 0 ? undefined : startupCount).map(stringOf),
      );
      const open = ["apply", externalFun(SESSION, "open", 2), [greeting, entries]];
      return [module, name, [[...(frames as Tuple), open], ...rest]];
    },
  };
}
