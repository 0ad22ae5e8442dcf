/** Compiles the files of a project, as `mix compile` does. Without a mix.exs it compiles all that it is given. */

import type { Term } from "../../engine/kernel/index.ts";
import { Compilation } from "../compiler/compilation.ts";
import { type Compiled, check } from "../compiler/compile-source.ts";
import { CLOSURES } from "../runtime/closures.ts";
import { atCompileTime } from "../runtime/execution.ts";
import { activate, EMPTY_PROGRAM, linkTo, type Program } from "../runtime/modules.ts";
import { CompileError } from "../syntax/compile-error.ts";
import type { Parse } from "../syntax/syntax-node.ts";
import type { Fun, Tuple } from "../terms/kinds.ts";
import { keywordValue, listOf } from "../terms/lists.ts";
import type { ProjectFile } from "./bundle.ts";
import { isErlangFile } from "./files.ts";
import {
  CONFIG_ALIASES,
  callProject,
  folderOf,
  type MixProject,
  PROJECT,
  readConfig,
  readMixFiles,
} from "./mix.ts";

export interface ProjectOptions {
  /** `Mix.env()`; default `dev`. Only in `test` are test/test_helper.exs and the files `…_test.exs` compiled. */
  readonly environment?: "dev" | "test" | "prod";
  readonly base?: Program;
}

/** Its `main` loads the configuration and the applications, and evaluates the top-level expressions. It starts no application. */
export interface CompiledProject extends Compiled {
  /** The applications of its mix.exs files, for `Application.ensure_all_started/1`. */
  readonly applications: readonly string[];
  /** Those of them that have a callback module. */
  readonly withCallback: readonly string[];
  /** The file of each module whose name is written out. */
  readonly files: ReadonlyMap<string, string>;
  /** Whether some file is a script: it has a top-level expression that is no definition. */
  readonly hasExpressions: boolean;
  /** What was left out, as sentences. */
  readonly notes: readonly string[];
}

const isTest = (path: string): boolean => /(_test|(^|\/)test_helper)\.exs$/.test(path);

/** A script that Mix ignores, so that it can stay in a real project. */
const isSimulation = ({ file, text }: ProjectFile): boolean =>
  file.endsWith(".exs") && /^\s*use MABEAM\.Simulation\b/m.test(text);

function sourcesOf(
  files: readonly ProjectFile[],
  projects: readonly MixProject[],
  environment: string,
): ProjectFile[] {
  const folders = projects.flatMap(({ sourceFolders }) => sourceFolders);
  const hasOthers = files.some(({ file }) => !isTest(file));
  const isCompiled = (source: ProjectFile): boolean => {
    const { file } = source;
    if (isErlangFile(file) || /(^|\/)(mix|config\/[^/]+)\.exs$/.test(file)) return false;
    if (isTest(file)) return environment === "test" || !hasOthers;
    if (environment === "test" && /(^|\/)test\/support\//.test(file)) return true;
    if (isSimulation(source)) return environment !== "test";
    if (!projects.some(({ folder }) => file.startsWith(folder))) return true;
    return file.endsWith(".ex") && folders.some((folder) => file.startsWith(folder));
  };
  // As in Mix, the helper runs before the tests.
  const rank = ({ file }: ProjectFile): number => (isTest(file) ? 1 + Number(file.endsWith("_test.exs")) : 0);
  return files.filter(isCompiled).toSorted((a, b) => rank(a) - rank(b));
}

function notesOn(files: readonly ProjectFile[], missing: readonly string[]): string[] {
  const erlang = files.map(({ file }) => file).filter(isErlangFile);
  return [
    ...(missing.length > 0
      ? [`these dependencies are not available in the simulator: ${missing.join(", ")}`]
      : []),
    ...(erlang.length > 0 ? [`Erlang is not read, so these files are left out: ${erlang.join(", ")}`] : []),
  ];
}

function specificationsOf(projects: readonly MixProject[], compilation: Compilation, missing: Term): Term {
  const specificationOf = ({ app, specification, sourceFolders }: MixProject): Tuple => {
    const own = [...compilation.files].filter(([, file]) =>
      sourceFolders.some((one) => file.startsWith(one)),
    );
    return [app, specification, listOf(own.map(([name]) => name)), missing];
  };
  return listOf(projects.filter(({ app }) => app !== null).map(specificationOf));
}

function build(
  compilation: Compilation,
  files: readonly ProjectFile[],
  environment: string,
): CompiledProject {
  callProject("mix.exs", "begin", [environment]);
  const projects = readMixFiles(compilation, files);
  const applications = projects.flatMap(({ app }) => app ?? []);
  const needs = new Set(projects.flatMap((project) => project.needs));
  const missing = [...needs].filter((name) => !applications.includes(name));
  const notes = notesOn(files, missing);
  for (const name of missing) compilation.program.unavailable.dependencies.add(name);
  const configFile =
    projects[0]?.configFile ??
    files.find(({ file }) => /(^|\/)config\/config\.exs$/.test(file))?.file ??
    "config/config.exs";
  try {
    readConfig(compilation, files, configFile);
    const settings = callProject(configFile, "end_config", []);
    const scripts = compilation.add(sourcesOf(files, projects, environment));
    const { hasExpressions, program } = compilation;
    const runtime = files.filter(({ file }) => file === `${folderOf(configFile)}runtime.exs`);
    const configure = compilation.add(runtime, CONFIG_ALIASES);
    const warnings = check(compilation);
    const specifications = specificationsOf(projects, compilation, listOf(missing));
    const main: Fun = { $: "fun", id: `${program.id} main`, arity: 0, env: [] };
    const args = [settings, listOf(configure), specifications, listOf(scripts)];
    CLOSURES.set(main.id, () => linkTo(PROJECT, "load", args.length).run(...args));
    const withCallback = projects.flatMap(
      ({ app, specification }) => (keywordValue(specification, "mod") && app) || [],
    );
    return {
      program,
      main,
      warnings,
      applications,
      withCallback,
      files: compilation.files,
      hasExpressions,
      notes,
    };
  } catch (thrown) {
    if (thrown instanceof CompileError) thrown.message = [thrown.message, ...notes].join("\n");
    throw thrown;
  }
}

/** Throws a `CompileError`. */
export function compileProject(
  files: readonly ProjectFile[],
  parse: Parse,
  { environment = "dev", base = EMPTY_PROGRAM }: ProjectOptions = {},
): CompiledProject {
  const compilation = new Compilation(files, parse, base, environment);
  const before = activate(compilation.program);
  try {
    return atCompileTime(() => build(compilation, files, environment));
  } finally {
    activate(before);
  }
}
