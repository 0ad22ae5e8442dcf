/** Which files of a folder belong to an Elixir project, and how large it may be. It needs no compiler. */

import type { ProjectFile } from "./bundle.ts";

export interface ProjectLimits {
  readonly files: number;
  readonly bytes: number;
}

export const PROJECT_LIMITS: ProjectLimits = { files: 5_000, bytes: 5_000_000 };

export const isElixirFile = (path: string): boolean => /\.exs?$/i.test(path);

/** A bundle lists such a file without its text, so that the run can name it as not read. */
export const isErlangFile = (path: string): boolean => /\.(erl|xrl|yrl)$/i.test(path);

/** `siblings` are the names beside the folder: `deps` is Mix's own only next to a mix.exs, and may also be a part of `lib`. */
export function isSkippedFolder(name: string, siblings: readonly string[]): boolean {
  if (name === "deps") return siblings.includes("mix.exs") || siblings.includes("lib");
  return name.startsWith(".") || name === "_build" || name === "node_modules";
}

/** For a file's name in a folder that is read. Hidden files are tools' settings or editors' copies. */
export function isProjectFile(name: string): boolean {
  return !name.startsWith(".") && (isElixirFile(name) || isErlangFile(name));
}

/** Why so many files of this total size are refused, if they are. */
export function whyTooLarge(files: number, bytes: number, limits = PROJECT_LIMITS): string | undefined {
  if (files > limits.files) return `the project is too large: the limit is ${limits.files} Elixir files`;
  if (bytes <= limits.bytes) return undefined;
  return `the project is too large: the limit is ${limits.bytes / 1e6} MB of Elixir source`;
}

/** The order of a bundle, which must not depend on the file system or the locale. */
export function inPathOrder(files: readonly ProjectFile[]): ProjectFile[] {
  return files.toSorted((a, b) => (a.file < b.file ? -1 : Number(a.file > b.file)));
}
