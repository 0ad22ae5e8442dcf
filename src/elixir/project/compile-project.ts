/** Compiles the files of a project, as `mix compile` does. Without a mix.exs it compiles all that it is given. */

/**
 * What a module's body prints is dropped. A top-level expression in `lib/` runs when a node starts, not at compile time.
 * `Application.put_env` and `System.put_env` in a module's body reach the run only from a script or another `.exs` file.
 *
 * @difference Mix projects
 */

import type { Term } from "#beam/kernel/index.ts";
import { Compilation } from "../compiler/compilation.ts";
import { type Compiled, check } from "../compiler/compile-source.ts";
import { PROJECT_DISKS } from "../natives/files.ts";
import { recordEnvironmentChanges } from "../natives/settings.ts";
import { CLOSURES } from "../runtime/closures.ts";
import { digestOf } from "../runtime/code-changes.ts";
import { atCompileTime } from "../runtime/execution.ts";
import { activate, type ElixirModule, EMPTY_PROGRAM, linkTo, type Program } from "../runtime/modules.ts";
import { CompileError, type Problem } from "../syntax/compile-error.ts";
import type { Parse } from "../syntax/syntax-node.ts";
import { withAdvice } from "../syntax/typing-mistakes.ts";
import { stringOf } from "../terms/binaries.ts";
import type { Fun, Tuple } from "../terms/kinds.ts";
import { EMPTY, itemsOf, keywordValue, listOf } from "../terms/lists.ts";
import type { ProjectFile } from "./bundle.ts";
import { type Manifest, manifestOf } from "./checkout.ts";
import { applicationsIn, compileDependencies, type Dependencies, findDependencies } from "./dependencies.ts";
import { folderOf, isErlangFile, isSource, MANIFEST_FILE, pathFrom, withoutRequiredFiles } from "./files.ts";
import {
  allowRequiring,
  type Build,
  CONFIG_ALIASES,
  callProject,
  hasNoStartAlias,
  isCompiledBy,
  isWithin,
  type MixProject,
  PROJECT,
  readConfig,
  readMixFiles,
} from "./mix.ts";
import { absolute, ProjectDisk } from "./project-disk.ts";

export interface ProjectOptions {
  /** `Mix.env()`; default `dev`. Only in `test` are test/test_helper.exs and the files `…_test.exs` compiled. */
  readonly environment?: "dev" | "test" | "prod";
  readonly base?: Program;
  /** Given for a session: the files that its console evaluates, and that are left out here. */
  readonly scripts?: readonly string[];
}

/** Its `main` loads the configuration and the applications, and evaluates the top-level expressions. It starts no application. */
export interface CompiledProject extends Compiled {
  /** The applications of its own mix.exs files, for `Application.ensure_all_started/1`. */
  readonly applications: readonly string[];
  /** Those of its dependencies too, as `:elixir_project.load/4` takes them. */
  readonly specifications: Term;
  /** Those of `applications` that have a callback module. */
  readonly withCallback: readonly string[];
  /** The file of each of the user's modules whose name is written out. */
  readonly files: ReadonlyMap<string, string>;
  /** The user's files that were compiled, without those of dependencies. */
  readonly ownFiles: ReadonlySet<string>;
  /** The modules of dependencies. */
  readonly foreignModules: ReadonlySet<string>;
  /** Its files, as far as they have been read. Absent for a bundle without a manifest, which is kept whole. */
  readonly disk?: ProjectDisk;
  /** Whether it was opened for a console, so that a library starts too. */
  readonly hasConsole: boolean;
  /** Whether some file is a script: it has a top-level expression that is no definition. */
  readonly hasExpressions: boolean;
  /** `{application, key, {value} | nil}` for what the module bodies of its .exs files have set or deleted, in order. */
  readonly bodyEnvironment: readonly Tuple[];
  /** False if its alias `test` has `--no-start`. */
  readonly startsForTests: boolean;
  /** Those that `mix deps.get` would fetch. */
  readonly missingDependencies: readonly string[];
  /** Those, and the ones that are written in Erlang. */
  readonly missingPackages: readonly string[];
  /** What was left out, as sentences. */
  readonly notes: readonly string[];
}

/** Mix's own, and those that only watch or check. */
const KNOWN_COMPILERS = /^(yecc|leex|erlang|elixir|xref|app|protocols|gettext|boundary|phoenix\w*)$/;

function notesOn(files: readonly ProjectFile[], projects: readonly MixProject[]): string[] {
  const erlang = files.map(({ file }) => file).filter(isErlangFile);
  const compilers = projects
    .flatMap(({ config }) => itemsOf(keywordValue(config, "compilers")) ?? [])
    .filter((name) => !KNOWN_COMPILERS.test(String(name)));
  return [
    ...(erlang.length > 0 ? [`Erlang is not read, so these files are left out: ${erlang.join(", ")}`] : []),
    ...(compilers.length > 0
      ? [`these compilers of mix.exs are not run, and NIFs are out of scope: ${compilers.join(", ")}`]
      : []),
  ];
}

/** What `load/4` takes. An application in `stopped` is loaded without its callback. */
function specificationsOf(
  { compilation }: Build,
  projects: readonly MixProject[],
  { found, unused, absent }: Dependencies,
  stopped: ReadonlyMap<string, string>,
): Term {
  const specificationOf = (project: MixProject): Tuple => {
    const { app, specification, dependencies } = project;
    const own = [...compilation.files].filter(([, file]) => isCompiledBy(project, file));
    const optional = dependencies.flatMap(({ name, isOptional, isStarted }) =>
      isOptional && isStarted && found.some((one) => one.app === name) ? name : [],
    );
    const needs = listOf([...new Set([...applicationsIn(project), ...optional])]);
    const entries = ((itemsOf(specification) ?? []) as Tuple[])
      .filter(([key]) => key !== "mod" || !stopped.has(app as string))
      .map((entry) => (entry[0] === "applications" ? ["applications", needs] : entry));
    return [app, listOf(entries), listOf(own.map(([name]) => name)), listOf(absent)];
  };
  return listOf([
    ...[...projects.filter(({ app }) => app !== null), ...found].map(specificationOf),
    ...unused.map((app) => [app, listOf([["applications", EMPTY]]), EMPTY, EMPTY]),
  ]);
}

function configFileOf({ files, manifest }: Build, projects: readonly MixProject[]): string {
  return (
    (projects.find(({ folder }) => folder === manifest?.main) ?? projects[0])?.configFile ??
    files.find(({ file }) => /(^|\/)config\/config\.exs$/.test(file))?.file ??
    "config/config.exs"
  );
}

/** A module that is unsupported needs one warning: after a `use` that fails, each macro of it would give another. */
function withoutConsequences(warnings: readonly Problem[], { modules }: Program): Problem[] {
  const warned = new Set<ElixirModule>();
  const all = [...modules.values()].sort((a, b) => (a.line ?? 0) - (b.line ?? 0));
  return warnings.filter(({ file, line, isUnsupported }) => {
    const around = isUnsupported && all.findLast((one) => one.file === file && (one.line ?? 0) <= line);
    return !around || around.unsupported === undefined || warned.size < warned.add(around).size;
  });
}

/** It adds to `notes` and `missingPackages` as it goes, so that an error can show them. */
function compileAll(build: Build, notes: string[], missingPackages: string[]): CompiledProject {
  const { compilation, files, disk, manifest, environment } = build;
  const { program } = compilation;
  callProject("mix.exs", "begin", [environment]);
  allowRequiring(build);
  const projects = readMixFiles(build);
  const ownModules = new Set(program.modules.keys());
  const dependencies = findDependencies(build, projects, sourcesOf(build, projects));
  missingPackages.push(...dependencies.missing, ...dependencies.inErlang);
  notes.push(...dependencies.notes, ...notesOn(files, projects));
  const chosen = projects.find(({ folder }) => folder === manifest?.main) ?? projects.at(-1);
  callProject("mix.exs", "choose", [chosen?.config ?? EMPTY]);
  const configFile = configFileOf(build, projects);
  readConfig(build, configFile);
  const settings = callProject(configFile, "end_config", []);
  const stopped = compileDependencies(build, dependencies);
  for (const [app, reason] of stopped) notes.push(`the application ${app} is not started: ${reason}`);
  const foreignModules = new Set(
    dependencies.found.length + dependencies.unused.length === 0
      ? []
      : [...program.modules.keys()].filter((name) => !ownModules.has(name)),
  );
  const sources = sourcesOf(build, projects);
  const runtime = files.filter(({ file }) => file === `${folderOf(configFile)}runtime.exs`);
  for (const { file } of [...sources, ...runtime]) disk.noteSource(file);
  for (const { file } of sources) disk.compiled.add(absolute(file));
  const bodyEnvironment: Tuple[] = [];
  const testModules = new Set<ElixirModule>();
  if (environment === "test") program.testModules = testModules;
  const scripts = compilation.add(sources, undefined, (file, isDefinition) =>
    recordEnvironmentChanges(program, isDefinition && file.endsWith(".exs") ? bodyEnvironment : []),
  );
  for (const module of program.modules.values()) if (module.file?.endsWith(".exs")) testModules.add(module);
  const { hasExpressions } = compilation;
  const configure = compilation.add(runtime, CONFIG_ALIASES);
  const specifications = specificationsOf(build, projects, dependencies, stopped);
  const main: Fun = { $: "fun", id: `${program.id} main`, arity: 0, env: [] };
  const args = [settings, listOf(configure), specifications, listOf(scripts)];
  CLOSURES.set(main.id, () => linkTo(PROJECT, "load", args.length).run(...args));
  const ownFiles = new Set([...sources, ...runtime].map(({ file }) => file));
  return {
    program,
    main,
    warnings: withoutConsequences(check(compilation), program),
    lints: compilation.lints.flatMap((one) => (ownFiles.has(one.file) ? one.collect() : [])),
    applications: projects.flatMap(({ app }) => app ?? []),
    specifications,
    withCallback: projects.flatMap(
      ({ app, specification }) => (keywordValue(specification, "mod") && app) || [],
    ),
    files: new Map([...compilation.files].filter(([, file]) => ownFiles.has(file))),
    ownFiles,
    foreignModules,
    ...(manifest && { disk }),
    hasConsole: manifest?.hasConsole === true,
    hasExpressions,
    bodyEnvironment: [...bodyEnvironment],
    startsForTests: !hasNoStartAlias(chosen?.config ?? EMPTY),
    missingDependencies: dependencies.missing,
    missingPackages,
    notes,
  };
}

function readManifest(bundle: readonly ProjectFile[]): Manifest | undefined {
  try {
    return manifestOf(bundle);
  } catch (error) {
    const message = `the list of the project's files is damaged (${(error as Error).message}); open the folder again`;
    throw new CompileError("CompileError", [{ file: MANIFEST_FILE, line: 1, message }]);
  }
}

/** Throws a `CompileError`. */
export function compileProject(
  bundle: readonly ProjectFile[],
  parse: Parse,
  { environment = "dev", base = EMPTY_PROGRAM, scripts }: ProjectOptions = {},
): CompiledProject {
  const manifest = readManifest(bundle);
  const disk = new ProjectDisk(bundle, manifest);
  for (const file of scripts ?? []) disk.noteSource(file);
  const sources = bundle.filter((one) => isSource(one) && !scripts?.includes(one.file));
  // Loose files do not say which folder their paths begin in.
  const files = environment === "test" && manifest === undefined ? withoutRequiredFiles(sources) : sources;
  const salt = [environment, manifest?.main ?? [], manifest?.tests ?? [], scripts ? "iex" : []]
    .flat()
    .join(" ");
  const id =
    disk.recordedId() ?? digestOf([base.id, salt, ...files.flatMap(({ file, text }) => [file, text])]);
  const compilation = new Compilation(id, parse, base);
  compilation.program.isCheckout = manifest !== undefined;
  PROJECT_DISKS.set(compilation.program, disk);
  const before = activate(compilation.program);
  const notes: string[] = [];
  const missingPackages: string[] = [];
  try {
    return atCompileTime(() =>
      compileAll({ compilation, files, manifest, disk, environment }, notes, missingPackages),
    );
  } catch (cause) {
    const thrown = withAdvice(cause, files);
    if (thrown instanceof CompileError) {
      thrown.message = [thrown.message, ...notes].join("\n");
      thrown.missingPackages = missingPackages;
    }
    throw thrown;
  } finally {
    disk.programId = compilation.program.id;
    activate(before);
  }
}

// Which of the project's own files are compiled, as Mix would choose them, and in which order.

const isHelper = (path: string): boolean => /(^|\/)test_helper\.exs$/.test(path);
const isTest = (path: string): boolean => path.endsWith("_test.exs") || isHelper(path);
const isSetup = (path: string): boolean => /(^|\/)(mix|config\/[^/]+)\.exs$/.test(path);

/** A script that Mix ignores, so that it can stay in a real project. */
const isSimulation = ({ file, text }: ProjectFile): boolean =>
  file.endsWith(".exs") && /^\s*use MABEAM\.Simulation\b/m.test(text);

/** Undefined for a file that is neither a test nor a test helper. A bundle without a manifest has only chosen ones. */
function isChosenTest({ manifest }: Build, owner: MixProject | undefined, file: string): boolean | undefined {
  if (manifest === undefined || file.startsWith("mabeam/")) return isTest(file) || undefined;
  const { tests, main } = manifest;
  if (owner === undefined)
    return isTest(file) ? isHelper(file) || (tests?.some((one) => isWithin(file, one)) ?? true) : undefined;
  const { folder, config, testFolders } = owner;
  const isMain = main === undefined || main === folder;
  if (isHelper(file)) return isMain && testFolders.includes(folderOf(file));
  const hasPattern = keywordValue(config, "test_pattern") || keywordValue(config, "test_load_filters");
  const matches = hasPattern
    ? file.endsWith(".exs") &&
      callProject(`${folder}mix.exs`, "test_file?", [config, stringOf(file.slice(folder.length))]) === true
    : isTest(file);
  if (!matches) return isTest(file) ? false : undefined;
  return isMain && (tests ?? testFolders).some((one) => isWithin(file, one));
}

/** The files that a script loads with `Code.require_file` and a path that is written out, theirs first. */
function requiredBy(source: ProjectFile, build: Build, home: string, into: Set<ProjectFile>): void {
  for (const [, path = ""] of source.text.matchAll(
    /^Code\.require_file\b[^"\n]*"(?:#\{__DIR__\}\/)?([^"#\n]+)"/gm,
  )) {
    const paths = [folderOf(source.file), home].map((folder) => pathFrom(folder, path));
    const found = paths.flatMap((one) => build.files.filter(({ file }) => file === one))[0];
    if (found === undefined || into.has(found)) continue;
    into.add(found);
    requiredBy(found, build, home, into);
  }
}

function sourcesOf(build: Build, projects: readonly MixProject[]): ProjectFile[] {
  const { files, environment, disk, manifest } = build;
  const isTesting = environment === "test";
  const hasOthers = files.some(({ file }) => !isTest(file));
  const tests = new Set<ProjectFile>();
  const isCompiled = (source: ProjectFile): boolean => {
    const { file } = source;
    if (isErlangFile(file) || isSetup(file) || disk.compiled.has(absolute(file))) return false;
    const owner = projects.findLast(({ folder }) => file.startsWith(folder));
    const isChosen = isChosenTest(build, owner, file);
    if (isChosen === true && !isHelper(file)) tests.add(source);
    if (isChosen !== undefined) return isChosen && (isTesting || !hasOthers);
    const isSupport =
      manifest === undefined || owner === undefined
        ? /(^|\/)test\/support\//.test(file)
        : file.startsWith(`${owner.folder}test/support/`);
    if (isTesting && isSupport) return true;
    if (isSimulation(source)) return !isTesting;
    return owner === undefined || projects.some((one) => isCompiledBy(one, file));
  };
  const chosen = new Set(files.filter(isCompiled));
  if (isTesting) for (const source of [...chosen]) requiredBy(source, build, manifest?.main ?? "", chosen);
  // As in Mix, the helper runs before the tests.
  const rank = (source: ProjectFile): number => (tests.has(source) ? 2 : Number(isHelper(source.file)));
  return [...chosen].filter(({ file }) => !isSetup(file)).toSorted((a, b) => rank(a) - rank(b));
}
