/** Joins the main file of a solution and the files that it needs into the one text that is checked and goes into journals. */

/**
 * In a journal, a solution of several files is one text. A line `// ==> src/log.ts <==` starts each TypeScript file, the
 * main file first, and a line `# ==> lib/log.ex <==` each Elixir file.
 *
 * @format Lab results
 */

/**
 * TypeScript may import other files by relative paths, even with the number that Canvas adds to a repeated upload, as in
 * `log-1.ts`. Elixir gets every file that defines a module whose name it mentions, directly or through another such file,
 * and `mix.exs` and `config/` if it uses `Application`. Other source files are not loaded; if the hand-in loses points,
 * its `cause` names them.
 *
 * @format Hand-in
 */

import { posix } from "node:path";
import { joinSourceFiles, resolveImport } from "#api/user-code/source-files.ts";
import { bundleOf, type ProjectFile } from "#elixir/project/bundle.ts";
import { inPathOrder, isElixirFile, isTestFile, withoutRequiredFiles } from "#elixir/project/files.ts";
import { labIdIn } from "#worker/labs/lab-files.ts";
import type { UserCode } from "#worker/user-code.ts";
import { solutionNameOf } from "./source-file.ts";

export interface Joined<F> {
  readonly code: UserCode;
  readonly used: readonly F[];
}

const RELATIVE_IMPORT = /\b(?:from|import|require\s*\()\s*["'](\.\.?(?:\/[^"'\n]*)?)["']/g;
const MODULE_DEFINITION = /^[ \t]*def(?:module|protocol)[ (]+:?([\w.]+)/gm;

/** Files that nothing uses are left out, so a draft or a script beside the solution cannot cost marks. */
export function joinSolution<F extends ProjectFile>(main: F, all: readonly F[]): Joined<F> {
  const isElixir = isElixirFile(main.file);
  const others = all.filter((file) => file !== main && isElixirFile(file.file) === isElixir);
  const used = isElixir ? elixirFilesOf(main, others) : typeScriptFilesOf(main, others);
  const fileName = solutionNameOf(main.file);
  if (used.length === 1) return { code: { fileName, text: main.text }, used };
  // The paths reach error messages and thus hashes, so they must not depend on how the files were handed in.
  const top = Math.min(...used.map(({ file }) => sharedFolders(file, main.file)));
  const files = used.map((one) => ({ ...one, file: one.file.split("/").slice(top).join("/") }));
  const text = isElixir ? bundleOf(withoutRequiredFiles(inPathOrder(files))) : joinSourceFiles(files);
  return { code: { fileName, text }, used };
}

function sharedFolders(path: string, other: string): number {
  const [folders, others] = [path.split("/").slice(0, -1), other.split("/").slice(0, -1)];
  const different = folders.findIndex((folder, index) => folder !== others[index]);
  return different < 0 ? folders.length : different;
}

export function relativeImportsIn(text: string): readonly string[] {
  return Array.from(text.replace(/^[ \t]*\/\/.*/gm, "").matchAll(RELATIVE_IMPORT), ([, path = ""]) => path);
}

function typeScriptFilesOf<F extends ProjectFile>(main: F, others: readonly F[]): F[] {
  const paths = [main, ...others].map(({ file }) => file);
  const used = new Set([main]);
  for (const { file, text } of used)
    for (const specifier of relativeImportsIn(text)) {
      const path = resolveImport(file, specifier, paths);
      used.add(others.find((other) => other.file === path) ?? main);
    }
  return [...used];
}

const modulesIn = ({ text }: ProjectFile): readonly string[] =>
  Array.from(text.matchAll(MODULE_DEFINITION), ([, name = ""]) => name);

/** An alias hides all but the last part of a module's name, so a file counts as used if that part is mentioned. */
function elixirFilesOf<F extends ProjectFile>(main: F, others: readonly F[]): F[] {
  const isSetting = ({ file }: F): boolean => /(^|\/)(mix|config\/[^/]+)\.exs$/.test(file);
  const helpers = others
    .filter((file) => !isSetting(file) && !isTestFile(file) && labIdIn(file.text) === undefined)
    .toSorted((a, b) => sharedFolders(b.file, main.file) - sharedFolders(a.file, main.file));
  const used = new Set([main]);
  const defined = new Set(modulesIn(main));
  const mentioned = new Set<string>();
  for (const { text } of used) {
    for (const word of text.replace(/^[ \t]*#.*/gm, "").match(/\w+/g) ?? []) mentioned.add(word);
    for (const helper of helpers) {
      const modules = modulesIn(helper);
      const protocols = Array.from(
        helper.text.matchAll(/^defimpl\b.*\bfor: *([\w.]+)/gm),
        ([, name = ""]) => name,
      );
      const isMentioned = [...modules, ...protocols].some((name) =>
        mentioned.has(name.split(".").at(-1) ?? ""),
      );
      // Of two files that define one module, the nearer counts. A nested module's short name may repeat.
      if (!isMentioned || defined.has(modules[0] ?? "")) continue;
      used.add(helper);
      for (const name of modules.slice(0, 1)) defined.add(name);
    }
  }
  // With mix.exs, only lib/ is compiled. It is needed only for the application's environment.
  const project = others.find(
    ({ file }) =>
      posix.basename(file) === "mix.exs" &&
      [...used].every((one) => one.file.startsWith(file.replace(/mix\.exs$/, "lib/"))),
  );
  if (project === undefined || !mentioned.has("Application")) return [...used];
  const configFolder = project.file.replace(/mix\.exs$/, "config/");
  return [...used, project, ...others.filter(({ file }) => file.startsWith(configFolder))];
}
