/** Evaluates mix.exs and config/*.exs. */

/**
 * In `mix.exs`, these have their effect: `app`, `version`, `elixirc_paths`, `config_path`, `apps_path`, `deps`,
 * `deps_path` (if it is written out), `test_paths`, `test_pattern`, `test_load_filters` and `application/0`. Aliases are
 * ignored except for `--no-start` in `test`, and a compiler of your own is named and not run. Your Mix tasks compile, and `Mix.Task.run/2` runs them.
 * `mabeam test` tests each application of an umbrella with its own helper.
 *
 * @difference Mix projects
 */

/**
 * `config.exs` and what it imports are read before compiling, and `runtime.exs` on each node before the start. Logger's
 * level, format and metadata apply. `System.get_env` sees no variable of the host. The option `env` of the
 * [simulation module](docs/reference/formats.md#elixir-simulation-module) sets variables for `runtime.exs` and the application, but not for `config.exs`.
 *
 * @difference Mix projects
 */

import type { Term } from "#beam/kernel/index.ts";
import type { Compilation } from "../compiler/compilation.ts";
import { runAtCompileTime } from "../compiler/compile-time.ts";
import { newScope } from "../compiler/library.ts";
import { raiseMessage } from "../runtime/errors.ts";
import { linkTo } from "../runtime/modules.ts";
import { stringOf, textOf } from "../terms/binaries.ts";
import { type Binary, type Fun, isBinary, type Tuple } from "../terms/kinds.ts";
import { EMPTY, itemsOf, keywordValue } from "../terms/lists.ts";
import type { ProjectFile } from "./bundle.ts";
import type { Manifest } from "./checkout.ts";
import { folderOf, pathFrom } from "./files.ts";
import { absolute, type ProjectDisk } from "./project-disk.ts";

/** The library's part of this, in library/projects/mix.ex. */
export const PROJECT = "elixir_project";

/** `Config` is no library module, because scripts often have one of their own with this name. */
export const CONFIG_ALIASES: ReadonlyMap<string, string> = new Map([["Config", "elixir_config"]]);

/** A project in compilation. */
export interface Build {
  readonly compilation: Compilation;
  /** Its Elixir and Erlang files. */
  readonly files: readonly ProjectFile[];
  readonly manifest: Manifest | undefined;
  readonly disk: ProjectDisk;
  readonly environment: string;
}

/** An entry of `deps` that applies in its project's environment. */
export interface Declared {
  readonly name: string;
  /** Its `path:`, as written. */
  readonly path: string | undefined;
  /** Of a `path:` inside the project. */
  readonly folder: string | undefined;
  readonly isOptional: boolean;
  readonly isStarted: boolean;
  /** It has `only:` and is not started, as is usual for a linter. */
  readonly isTool: boolean;
  readonly environment: string;
}

/** Its paths are those of the bundle. A folder's ends with a slash, or is empty. */
export interface MixProject {
  readonly folder: string;
  /** Null for an umbrella, as is `specification`. */
  readonly app: string | null;
  readonly specification: Term;
  /** What `project/0` has returned. */
  readonly config: Term;
  /** `elixirc_paths` may name files too, so these do not end with a slash. */
  readonly sourcePaths: readonly string[];
  readonly testFolders: readonly string[];
  readonly appsFolder: string | undefined;
  readonly configFile: string;
  readonly dependencies: readonly Declared[];
}

export const isWithin = (file: string, place: string): boolean =>
  file === place || file.startsWith(place.replace(/[^/]$/, "$&/"));

export const isCompiledBy = ({ sourcePaths }: MixProject, file: string): boolean =>
  file.endsWith(".ex") && sourcePaths.some((path) => isWithin(file, path));

/** Whether `mix test` means `mix test --no-start` in a project with this configuration. */
export function hasNoStartAlias(config: Term): boolean {
  const alias = keywordValue(keywordValue(config, "aliases") ?? EMPTY, "test") ?? EMPTY;
  return (itemsOf(alias) ?? [alias]).some(
    (task) => isBinary(task) && /^test\s(.*\s)?--no-start(\s|$)/.test(textOf(task)),
  );
}

/** Calls a function of the library now. What it raises becomes a compile error in `file`. */
export function callProject(file: string, name: string, args: Tuple, module = PROJECT): Term {
  return runAtCompileTime(newScope(file, "", new Map()), 0, linkTo(module, name, args.length).run, args);
}

const callback = (run: (argument: Term) => Term): Fun => ({
  $: "fun",
  id: "compile time",
  arity: 1,
  env: [run as unknown as Term],
});

function evaluate({ compilation, disk }: Build, source: ProjectFile, aliases?: typeof CONFIG_ALIASES): void {
  disk.noteSource(source.file);
  compilation.evaluate(source, aliases);
}

/** Makes `Code.require_file` at compile time evaluate a file of the project, which is then not compiled again. */
export function allowRequiring(build: Build): void {
  const require = (path: Term): Term => {
    const wanted = textOf(path as Binary);
    const source = build.files.find(({ file }) => absolute(file) === wanted);
    if (source === undefined) return false;
    build.disk.compiled.add(wanted);
    evaluate(build, source);
    return true;
  };
  callProject("mix.exs", "require_with", [callback(require)]);
}

export function readMixFile(build: Build, source: ProjectFile): MixProject {
  evaluate(build, source);
  const folder = folderOf(source.file);
  const described = callProject(source.file, "describe", []) as Tuple;
  const [app, specification, paths, apps, configPath, deps, config] = described;
  const pathOf = (path: Term): string | undefined => pathFrom(folder, textOf(path as Binary));
  const folderAt = (path: Term): string | undefined => pathOf(path)?.replace(/.$/, "$&/");
  const foldersAt = (list: Term): string[] => (itemsOf(list) ?? []).flatMap((path) => folderAt(path) ?? []);
  const declared = ([name, path, isOptional, isStarted, isTool, environment]: Tuple): Declared => ({
    name: name as string,
    path: path === null ? undefined : textOf(path as Binary),
    folder: path === null ? undefined : folderAt(path),
    isOptional: isOptional === true,
    isStarted: isStarted === true,
    isTool: isTool === true,
    environment: environment as string,
  });
  const testPaths = keywordValue(config, "test_paths");
  if (app !== null) build.disk.applications.set(app as string, absolute(folder));
  return {
    folder,
    app: app as string | null,
    specification,
    config,
    sourcePaths: (itemsOf(paths) ?? []).flatMap((path) => pathOf(path) ?? []),
    testFolders: testPaths ? foldersAt(testPaths) : [`${folder}test/`],
    appsFolder: apps === null ? undefined : folderAt(apps),
    configFile: pathOf(configPath) ?? `${folder}config/config.exs`,
    dependencies: ((itemsOf(deps) ?? []) as Tuple[]).map(declared),
  };
}

/** Of an umbrella's applications, the one that was asked for and those that it needs. */
function neededBy(main: MixProject, all: readonly MixProject[]): MixProject[] {
  const needed = new Set([main]);
  for (const { dependencies } of needed)
    for (const other of all) if (dependencies.some(({ name }) => name === other.app)) needed.add(other);
  return all.filter((one) => one.app === null || needed.has(one));
}

/** The outermost mix.exs files, each followed by those of its umbrella's applications. */
export function readMixFiles(build: Build): MixProject[] {
  const all = build.files.filter(({ file }) => /(^|\/)mix\.exs$/.test(file));
  const isOutermost = (one: ProjectFile): boolean =>
    all.every((other) => other === one || !one.file.startsWith(folderOf(other.file)));
  const projects = all.filter(isOutermost).flatMap((source) => {
    const root = readMixFile(build, source);
    const children = all.filter(({ file }) => file.replace(/[^/]+\/mix\.exs$/, "") === root.appsFolder);
    return [root, ...children.filter((child) => child !== source).map((child) => readMixFile(build, child))];
  });
  const main = projects.find(({ folder }) => folder === build.manifest?.main);
  return main === undefined ? projects : neededBy(main, projects);
}

/** Evaluates a configuration file and those that it imports. */
export function readConfig(build: Build, path: string): void {
  const read: string[] = [];
  const evaluateConfig = (source: ProjectFile): void => {
    read.push(source.file);
    const importFile = (whole: Term): void => {
      const wanted = pathFrom("", textOf(whole as Binary)) ?? textOf(whole as Binary);
      const found = build.files.find(({ file }) => file === wanted);
      if (found === undefined) raiseMessage("ArgumentError", `import_config: the project has no ${wanted}`);
      if (read.includes(wanted))
        raiseMessage("ArgumentError", `attempting to load configuration ${wanted} recursively`);
      evaluateConfig(found);
    };
    const importer = callback((relative) => {
      const folder = stringOf(absolute(folderOf(source.file)));
      itemsOf(callProject(source.file, "imported", [folder, relative]))?.forEach(importFile);
      callProject(source.file, "import_with", [importer]);
      return "ok";
    });
    callProject(source.file, "import_with", [importer]);
    evaluate(build, source, CONFIG_ALIASES);
  };
  const first = build.files.find(({ file }) => file === path);
  if (first !== undefined) evaluateConfig(first);
}
