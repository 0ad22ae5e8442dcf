/** Reads an Elixir project from the files and folders that a command names. */

import {
  accessSync,
  constants,
  existsSync,
  readdirSync,
  readFileSync,
  realpathSync,
  statSync,
} from "node:fs";
import { basename, dirname, join, relative, resolve, sep } from "node:path";
import { claimInput } from "#api/node/file-claims.ts";
import { isFolder, readText, userPath, whyUnreadable } from "#api/node/files.ts";
import { markPrivateText } from "#api/node/resources.ts";
import { messageOf } from "#api/node/subcommand.ts";
import { err, ok, type Result } from "#beam/base/index.ts";
import type { ProjectFile } from "#elixir/project/bundle.ts";
import type { Manifest } from "#elixir/project/checkout.ts";
import {
  inPathOrder,
  isErlangFile,
  isProjectFile,
  isSkippedFolder,
  noElixirText,
  PROJECT_LIMITS,
  type ProjectLimits,
  whyTooLarge,
} from "#elixir/project/files.ts";
import { markIgnored } from "#elixir/project/git-ignore.ts";
import { type Entry, type Folder, readCheckout as readRest } from "#elixir/project/read-checkout.ts";
import { createPrivateFileTest, isWithin } from "./private-paths.ts";

/** A home folder that was named by mistake is refused before it has been searched. */
const ENTRIES_MAX = 100_000;

export interface Project {
  /** That of the only file, or of the folder that holds all. */
  readonly name: string;
  readonly folder: string;
  /** With paths from that folder, in their order. */
  readonly files: readonly ProjectFile[];
}

/** Throws a sentence. */
function search(roots: readonly string[], limits: ProjectLimits): string[] {
  const found = new Set<string>();
  const visited = new Set<string>();
  let [bytes, entries] = [0, 0];
  const add = (path: string): void => {
    if (!found.has(path) && !isErlangFile(path)) bytes += statSync(path).size;
    const problem = whyTooLarge(found.add(path).size, bytes, limits);
    if (problem !== undefined) throw new Error(problem);
  };
  const visit = (folder: string): void => {
    // A symbolic link may lead back to a folder above it.
    if (visited.size === visited.add(realpathSync(folder)).size) return;
    const inside = readdirSync(folder, { withFileTypes: true });
    const names = inside.map(({ name }) => name);
    entries += names.length;
    if (entries > ENTRIES_MAX) throw new Error(`the folder has more than ${ENTRIES_MAX} files`);
    for (const entry of inside) {
      const path = join(folder, entry.name);
      const kind = entry.isSymbolicLink() ? statSync(path, { throwIfNoEntry: false }) : entry;
      if (kind?.isDirectory() === true && !isSkippedFolder(entry.name, names)) visit(path);
      else if (kind?.isFile() === true && isProjectFile(entry.name)) add(path);
    }
  };
  for (const root of roots) (isFolder(root) ? visit : add)(root);
  return [...found];
}

function commonFolder(roots: readonly string[]): string {
  const folders = roots.map((root) => (isFolder(root) ? root : dirname(root)));
  let common = folders[0] as string;
  const isOutside = (folder: string): boolean => relative(common, folder).split(sep)[0] === "..";
  while (folders.some(isOutside)) common = dirname(common);
  return common;
}

/** Only the Elixir source. Erlang files are listed without their text. */
export function readProject(
  paths: readonly string[],
  limits = PROJECT_LIMITS,
  erlangAdvice?: string,
): Result<Project> {
  // Naming mix.exs means its project.
  const roots = paths.map(userPath).map((path) => (basename(path) === "mix.exs" ? dirname(path) : path));
  const given = paths.join(", ");
  let found: readonly string[];
  try {
    found = search(roots, limits);
  } catch (error) {
    const isUnreadable = (error as NodeJS.ErrnoException).code !== undefined;
    return err(`${given}: ${isUnreadable ? whyUnreadable(given, error) : messageOf(error)}`);
  }
  if (found.every(isErlangFile)) return err(`${given}: ${noElixirText(found.length > 0, erlangAdvice)}`);
  const top = commonFolder(roots);
  const files: ProjectFile[] = [];
  for (const path of found) {
    const file = relative(top, path).split(sep).join("/");
    claimInput(path, file);
    const text = isErlangFile(path) ? ok("") : readText(path, limits.bytes);
    if (!text.ok) return err(`${file}: ${text.error.replace(/ \(--no-limits.*/, "")}`);
    files.push({ file, text: text.value });
  }
  const isOneFile = roots.length === 1 && roots[0] === found[0];
  const name = basename(isOneFile ? (found[0] as string) : top);
  try {
    const isIgnored = createPrivateFileTest(top);
    const marked = markIgnored(inPathOrder(files), ({ file }) => isIgnored(file));
    // A file that runs by itself has no heading that could mark it.
    if (marked.length === 1) for (const one of marked) markPrivateText(one.text, one.isIgnored === true);
    return ok({ name, folder: top, files: marked });
  } catch (error) {
    return err(`${given}: ${messageOf(error)}`);
  }
}

const DATA_BYTES = { named: 30_000_000, others: 3_000_000 };

/** `above` holds the real paths from the top folder down. A symbolic link may lead neither out of the top nor back up. */
function folderOnHost(path: string, above: readonly string[] = []): Folder {
  const real = realpathSync(path);
  const chain = [...above, real];
  const entryOf = (name: string): Entry[] => {
    const inner = join(real, name);
    const target = realpathSync(inner);
    const stats = statSync(target);
    // Dependencies may be kept elsewhere. Each is then the limit for its own links.
    const isDependency = stats.isDirectory() && above.length < 2 && [name, basename(path)].includes("deps");
    if (isDependency && existsSync(join(dirname(name === "deps" ? inner : path), "mix.exs")))
      return name === "deps" || existsSync(join(target, "mix.exs")) || target === inner
        ? [folderOnHost(inner)]
        : [];
    if (!isWithin(target, chain[0] as string) || chain.includes(target)) return [];
    if (stats.isDirectory()) return [folderOnHost(inner, chain)];
    if (!stats.isFile()) return [];
    accessSync(target, constants.R_OK);
    const bytes = (isSpare = false): Uint8Array => {
      if (!isSpare) claimInput(target);
      return readFileSync(target);
    };
    return [{ name, open: () => ({ size: stats.size, bytes }) }];
  };
  // What cannot be read, such as a broken link, is not on the simulated disk.
  const ifReadable = (name: string): Entry[] => {
    try {
      return entryOf(name);
    } catch {
      return [];
    }
  };
  return {
    name: basename(path),
    list: () => readdirSync(real).flatMap(ifReadable),
    folderAt: (other) => (isFolder(resolve(path, other)) ? folderOnHost(resolve(path, other)) : undefined),
  };
}

/** Where the applications of an umbrella lie; undefined for any other folder. */
export function appsFolderOf(folder: string): string | undefined {
  const mix = readText(join(folder, "mix.exs"), PROJECT_LIMITS.bytes);
  const path = mix.ok ? /^[^#\n]*\bapps_path: *"([^"]+)"/m.exec(mix.value)?.[1] : undefined;
  return path === undefined ? undefined : resolve(folder, path);
}

function umbrellaAround(folder: string): string | undefined {
  const outer = [dirname(dirname(folder)), dirname(folder)];
  return existsSync(join(folder, "mix.exs"))
    ? outer.find((one) => appsFolderOf(one) === dirname(folder))
    : undefined;
}

export interface CheckoutOptions {
  /** The test files and folders that were named, as absolute paths. */
  readonly tests?: readonly string[];
  readonly hasConsole?: boolean;
}

/** As `readProject`, but one folder comes with its dependencies and data files, and an umbrella's application with its umbrella. */
export function readCheckout(
  paths: readonly string[],
  { tests, hasConsole = false }: CheckoutOptions = {},
): Result<Project> {
  const [given = "", ...others] = paths
    .map(userPath)
    .map((path) => (basename(path) === "mix.exs" ? dirname(path) : path));
  if (others.length > 0 || !isFolder(given)) return readProject(paths);
  const umbrella = umbrellaAround(given);
  const project = readProject(umbrella === undefined ? paths : [umbrella]);
  if (!project.ok) return project;
  const { folder, files } = project.value;
  const inBundle = (path: string): string => relative(folder, path).split(sep).join("/");
  try {
    const top = realpathSync(folder);
    const linked = files
      .map(({ file }) => file)
      .filter((file) => !isWithin(realpathSync(join(folder, file)), top));
    const manifest: Manifest = {
      ...(umbrella !== undefined && { main: `${inBundle(given)}/` }),
      ...(tests !== undefined && { tests: tests.map(inBundle) }),
      ...(hasConsole && existsSync(join(folder, "mix.exs")) && { hasConsole }),
      ...(linked.length > 0 && { linked }),
    };
    const isIgnored = createPrivateFileTest(folder);
    const reading = readRest(folderOnHost(folder), files, { dataBytes: DATA_BYTES, manifest, isIgnored });
    let step = reading.next();
    while (step.done !== true) step = reading.next(step.value);
    return ok({ name: basename(given), folder, files: step.value });
  } catch (error) {
    return err(`${paths.join(", ")}: ${messageOf(error)}`);
  }
}
