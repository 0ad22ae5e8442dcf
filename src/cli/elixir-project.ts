/** Reads an Elixir project from the files and folders that a command names. */

import { readdirSync, realpathSync, statSync } from "node:fs";
import { basename, dirname, join, relative, sep } from "node:path";
import type { ProjectFile } from "../elixir/project/bundle.ts";
import {
  inPathOrder,
  isErlangFile,
  isProjectFile,
  isSkippedFolder,
  PROJECT_LIMITS,
  type ProjectLimits,
  whyTooLarge,
} from "../elixir/project/files.ts";
import { decodeBytes, err, ok, type Result } from "../engine/base/index.ts";
import { isFolder, readBytes, userPath } from "../host/node/files.ts";
import { messageOf } from "../host/node/subcommand.ts";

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

/** Erlang files are listed without their text. */
export function readProject(paths: readonly string[], limits = PROJECT_LIMITS): Result<Project> {
  // Naming mix.exs means its project.
  const roots = paths.map(userPath).map((path) => (basename(path) === "mix.exs" ? dirname(path) : path));
  const given = paths.join(", ");
  let found: readonly string[];
  try {
    found = search(roots, limits);
  } catch (error) {
    const isUnreadable = (error as NodeJS.ErrnoException).code !== undefined;
    return err(`${given}: ${isUnreadable ? "cannot read the file: " : ""}${messageOf(error)}`);
  }
  if (found.every(isErlangFile))
    return err(`${given}: ${found.length > 0 ? "Erlang is not read, and " : ""}there is no .ex or .exs file`);
  const top = commonFolder(roots);
  const files: ProjectFile[] = [];
  for (const path of found) {
    const file = relative(top, path).split(sep).join("/");
    const bytes = isErlangFile(path) ? ok(new Uint8Array()) : readBytes(path, limits.bytes);
    if (!bytes.ok) return err(`${file}: ${bytes.error.replace(/ \(--no-limits.*/, "")}`);
    files.push({ file, text: decodeBytes(bytes.value) });
  }
  const isOneFile = roots.length === 1 && roots[0] === found[0];
  return ok({
    name: basename(isOneFile ? (found[0] as string) : top),
    folder: top,
    files: inPathOrder(files),
  });
}
