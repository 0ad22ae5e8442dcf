/** Evaluates mix.exs and config/*.exs, and finds the files that Mix would compile. */

import type { Term } from "../../engine/kernel/index.ts";
import type { Compilation } from "../compiler/compilation.ts";
import { runAtCompileTime } from "../compiler/compile-time.ts";
import { newScope } from "../compiler/library.ts";
import { raiseMessage } from "../runtime/errors.ts";
import { linkTo } from "../runtime/modules.ts";
import { textOf } from "../terms/binaries.ts";
import type { Binary, Fun, Tuple } from "../terms/kinds.ts";
import { itemsOf } from "../terms/lists.ts";
import type { ProjectFile } from "./bundle.ts";

/** The library's part of this, in library/projects/mix.ex. */
export const PROJECT = "elixir_project";

/** `Config` is no library module, because scripts often have one of their own with this name. */
export const CONFIG_ALIASES: ReadonlyMap<string, string> = new Map([["Config", "elixir_config"]]);

export interface MixProject {
  /** Ends with a slash, or is empty. */
  readonly folder: string;
  /** Null for an umbrella, as is `specification`. */
  readonly app: string | null;
  readonly specification: Term;
  /** These three are paths in the bundle. */
  readonly sourceFolders: readonly string[];
  readonly appsFolder: string | undefined;
  readonly configFile: string;
  /** The dependencies and extra applications that it needs in this environment and that the library does not have. */
  readonly needs: readonly string[];
}

export const folderOf = (path: string): string => path.slice(0, path.lastIndexOf("/") + 1);

function joined(folder: string, relative: string): string {
  const segments: string[] = [];
  for (const segment of `${folder}${relative}`.split("/"))
    if (segment === "..") segments.pop();
    else if (segment !== "." && segment !== "") segments.push(segment);
  return segments.join("/");
}

/** Calls a function of the library now. What it raises becomes a compile error in `file`. */
export function callProject(file: string, name: string, args: Tuple, module = PROJECT): Term {
  return runAtCompileTime(newScope(file, "", new Map()), 0, linkTo(module, name, args.length).run, args);
}

function readMixFile(compilation: Compilation, source: ProjectFile): MixProject {
  compilation.evaluate(source);
  const folder = folderOf(source.file);
  const [app, specification, paths, apps, config, needs] = callProject(source.file, "describe", []) as Tuple;
  const pathOf = (path: Term): string => joined(folder, textOf(path as Binary));
  const folderAt = (path: Term): string => `${pathOf(path)}/`.replace(/^\/$/, "");
  return {
    folder,
    app: app as string | null,
    specification,
    sourceFolders: (itemsOf(paths) ?? []).map(folderAt),
    appsFolder: apps === null ? undefined : folderAt(apps),
    configFile: pathOf(config),
    needs: (itemsOf(needs) ?? []) as string[],
  };
}

/** The outermost mix.exs files, each followed by those of its umbrella's applications. */
export function readMixFiles(compilation: Compilation, files: readonly ProjectFile[]): MixProject[] {
  const all = files.filter(({ file }) => /(^|\/)mix\.exs$/.test(file));
  const isOutermost = (one: ProjectFile): boolean =>
    all.every((other) => other === one || !one.file.startsWith(folderOf(other.file)));
  return all.filter(isOutermost).flatMap((source) => {
    const root = readMixFile(compilation, source);
    const children = all.filter(({ file }) => file.replace(/[^/]+\/mix\.exs$/, "") === root.appsFolder);
    return [root, ...children.map((child) => readMixFile(compilation, child))];
  });
}

/** Evaluates a configuration file and those that it imports. */
export function readConfig(compilation: Compilation, files: readonly ProjectFile[], path: string): void {
  const read: string[] = [];
  const evaluate = (source: ProjectFile): void => {
    read.push(source.file);
    const importConfig = (relative: Term): Term => {
      const wanted = joined(folderOf(source.file), textOf(relative as Binary));
      const found = files.find(({ file }) => file === wanted);
      if (found === undefined) raiseMessage("ArgumentError", `import_config: the project has no ${wanted}`);
      if (read.includes(wanted))
        raiseMessage("ArgumentError", `attempting to load configuration ${wanted} recursively`);
      evaluate(found);
      callProject(source.file, "import_with", [importer]);
      return "ok";
    };
    const importer: Fun = { $: "fun", id: "compile time", arity: 1, env: [importConfig as unknown as Term] };
    callProject(source.file, "import_with", [importer]);
    compilation.evaluate(source, CONFIG_ALIASES);
  };
  const first = files.find(({ file }) => file === path);
  if (first !== undefined) evaluate(first);
}
