/** Which files and tests the paths of `mabeam test` mean. */

import { existsSync, readdirSync, readFileSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { isFolder, userPath } from "#api/node/files.ts";
import { err, ok, type Result } from "#beam/base/index.ts";
import type { ListedTest } from "#elixir/index.ts";
import type { ProjectFile } from "#elixir/project/bundle.ts";
import {
  inPathOrder,
  isElixirFile,
  isTestBundle,
  isTestFile,
  REQUIRED_FILE,
  TESTS_MARK,
} from "#elixir/project/files.ts";
import { appsFolderOf, readCheckout, readProject } from "../elixir-project.ts";
import { isWithin } from "../private-paths.ts";

interface Choice {
  /** Absolute. */
  readonly path: string;
  /** Of `FILE:LINE`. */
  readonly lines: readonly number[];
}

/** Files that are compiled together. */
export interface Target {
  readonly name: string;
  /** The files' paths begin here. */
  readonly folder: string;
  readonly files: readonly ProjectFile[];
  readonly choices: readonly Choice[];
  /** The user's other files that it needs, outside a project. */
  readonly companions: readonly string[];
}

const marked = (files: readonly ProjectFile[]): readonly ProjectFile[] =>
  isTestBundle(files) ? files : inPathOrder([...files, TESTS_MARK]);

function choiceOf(word: string): Result<Choice> {
  const [, file = word, numbers = ""] = /^(.*\.exs?)((?::\d+)+)$/.exec(word) ?? [];
  const path = userPath(file);
  if (word === "" || !existsSync(path)) return err(`${file}: there is no such file or folder`);
  if (!isFolder(path) && !isElixirFile(path)) return err(`${file}: this is no .exs or .ex file`);
  const lines = numbers.split(":").slice(1).map(Number);
  return ok({ path: basename(path) === "mix.exs" ? dirname(path) : path, lines });
}

/** The nearest folder with a mix.exs, or with lib/ beside the test/ that holds the path. A script is in no project. */
function projectOf(path: string): string | undefined {
  const mayBeTest = isFolder(path) || path.endsWith("_test.exs");
  for (let folder = path; folder !== dirname(folder); folder = dirname(folder)) {
    const tests = join(folder, "test");
    const hasTests = mayBeTest && (folder === path || isWithin(path, tests));
    const mix = join(folder, "mix.exs");
    if (existsSync(mix)) {
      const hasOwnRules = /\btest_(paths|pattern|load_filters):/.test(readFileSync(mix, "utf8"));
      return hasTests || (hasOwnRules && !path.endsWith(".ex")) ? folder : undefined;
    }
    if (hasTests && isFolder(tests) && isFolder(join(folder, "lib"))) return folder;
  }
  return undefined;
}

/** As `mix test`, it runs the tests that were named, or else those of `test_paths`. Scripts are left out. */
function projectTarget(folder: string, choices: readonly Choice[]): Result<Target> {
  const isMix = existsSync(join(folder, "mix.exs"));
  const isWhole = isMix && choices.some(({ path }) => isWithin(folder, path));
  const project = readCheckout([folder], isWhole ? {} : { tests: choices.map(({ path }) => path) });
  if (!project.ok) return project;
  const isScript = ({ file }: ProjectFile): boolean =>
    !isMix && file.endsWith(".exs") && !/(^|\/)(mix\.exs$|config\/|test\/)|_test\.exs$/.test(file);
  const files = [...project.value.files.filter((one) => !isScript(one)), TESTS_MARK];
  return ok({ ...project.value, files, choices, companions: [] });
}

/** An umbrella stands for those of its applications that the path covers. */
function inApplications(choice: Choice): Choice[] {
  const { path } = choice;
  const apps = isFolder(path) ? [path, dirname(path)].map(appsFolderOf) : [];
  const folder = apps[0] ?? (apps[1] === path ? path : undefined);
  if (folder === undefined || !isFolder(folder)) return [choice];
  const inside = readdirSync(folder)
    .sort()
    .map((name) => join(folder, name));
  return inside
    .filter((one) => one !== path && existsSync(join(one, "mix.exs")))
    .map((one) => ({ path: one, lines: [] }));
}

/** Reads the files, and those that they load with `Code.require_file`. */
function withRequired(paths: readonly string[]): ReturnType<typeof readProject> {
  const project = readProject(paths);
  if (!project.ok) return project;
  const { folder, files } = project.value;
  const required = files.flatMap(({ file, text }) =>
    [...text.matchAll(REQUIRED_FILE)].map(([, path = "", isBeside]) =>
      isBeside === undefined ? userPath(path) : resolve(folder, dirname(file), path),
    ),
  );
  const more = required.filter((path) => existsSync(path) && !paths.includes(path));
  return more.length === 0 ? project : withRequired([...paths, ...more]);
}

/** Outside a project each test file stands alone, since scripts often define the same modules. */
function looseTargets(choices: readonly Choice[]): Result<Target[]> {
  const project = readProject(choices.map(({ path }) => path));
  if (!project.ok) return project;
  const pathOf = ({ file }: ProjectFile): string => join(project.value.folder, file);
  const isShared = (one: ProjectFile): boolean =>
    !isTestFile(one) && (one.file.endsWith(".ex") || choices.some(({ path }) => path === pathOf(one)));
  const companions = project.value.files.filter(isShared).map(pathOf);
  const tests = project.value.files.filter(isTestFile).map(pathOf);
  const targets: Target[] = [];
  // A file whose tests come from its own macros is known to have them only once it is compiled.
  for (const path of tests.length > 0 ? tests : companions.slice(0, 1)) {
    const helper = [join(dirname(path), "test_helper.exs")].filter((one) => one !== path && existsSync(one));
    const read = withRequired([...new Set([path, ...helper, ...companions])]);
    if (!read.ok) return read;
    const { folder, files } = read.value;
    const others = companions.filter((one) => one !== path);
    targets.push({
      name: basename(path),
      folder,
      files: marked(files),
      choices,
      companions: others,
    });
  }
  return ok(targets);
}

export function targetsOf(words: readonly string[]): Result<Target[]> {
  const chosen: Choice[] = [];
  for (const word of words) {
    const choice = choiceOf(word);
    if (!choice.ok) return choice;
    chosen.push(...inApplications(choice.value));
  }
  const targets: Target[] = [];
  for (const [folder, choices] of Map.groupBy(chosen, ({ path }) => projectOf(path))) {
    const found = folder === undefined ? looseTargets(choices) : projectTarget(folder, choices);
    if (!found.ok) return found;
    targets.push(...[found.value].flat());
  }
  return ok(targets);
}

/** As under `mix test`, a line means the `describe` that begins there, or else the last test that begins at or before it. */
export function statusOf(test: ListedTest, all: readonly ListedTest[], target: Target): ListedTest["status"] {
  const path = join(target.folder, test.file);
  const choices = target.choices.filter((choice) => isWithin(path, choice.path));
  if (choices.length === 0 || choices.some(({ lines }) => lines.length === 0)) return test.status;
  const inFile = all.filter(({ file }) => file === test.file);
  const isMeant = (line: number): boolean =>
    inFile.some(({ describeLine }) => describeLine === line && line > 0)
      ? test.describeLine === line
      : test.line <= line && !inFile.some((other) => other.line > test.line && other.line <= line);
  if (!choices.some(({ lines }) => lines.some(isMeant))) return "excluded";
  return test.status === "skipped" ? "skipped" : "included";
}
