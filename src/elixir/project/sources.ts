/** Which of the project's own files are compiled, as Mix would choose them, and in which order. */

import { stringOf } from "../terms/binaries.ts";
import { keywordValue } from "../terms/lists.ts";
import type { ProjectFile } from "./bundle.ts";
import { folderOf, isErlangFile, pathFrom } from "./files.ts";
import { type Build, callProject, isCompiledBy, isWithin, type MixProject } from "./mix.ts";
import { absolute } from "./project-disk.ts";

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

export function sourcesOf(build: Build, projects: readonly MixProject[]): ProjectFile[] {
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
