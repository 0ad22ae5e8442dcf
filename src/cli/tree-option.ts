/** `--tree` and `--flip`: a supervision tree from a JSON file, or from Elixir files and folders, which are evaluated. */

import { existsSync } from "node:fs";
import { basename } from "node:path";
import { isFolder, readText, userPath } from "#api/node/files.ts";
import { attachText, markPrivateText } from "#api/node/resources.ts";
import { note, type ParsedOptions } from "#api/node/subcommand.ts";
import { err, ok, type Result } from "#beam/base/index.ts";
import { isElixirFile } from "#elixir/project/files.ts";
import { DUMP_ADVICE, TREE_LIMITS, treeSourceOf } from "#worker/elixir/tree-source.ts";
import { type Project, readProject } from "./elixir-project.ts";
import { isPrivateFile } from "./private-paths.ts";

/** A shell makes `--tree a.ex b.ex` of `--tree *.ex`. */
export function withTreePaths(options: ParsedOptions): ParsedOptions {
  const { positional, values } = options;
  const more = values.has("tree") ? positional.filter(isElixirFile) : [];
  if (more.length === 0) return options;
  const all = new Map(values).set("tree", [values.get("tree"), ...more].join(","));
  return { ...options, positional: positional.filter((word) => !more.includes(word)), values: all };
}

/** Repeated options are joined with commas, which a path may also contain. */
function pathsIn(list: string): string[] {
  const parts = list.split(",");
  const count =
    parts.findLastIndex((_, last) => existsSync(userPath(parts.slice(0, last + 1).join(",")))) + 1 || 1;
  const rest = parts.slice(count);
  return [parts.slice(0, count).join(","), ...(rest.length === 0 ? [] : pathsIn(rest.join(",")))];
}

/** A single file may have any name, and may be a pipe. */
function readFiles(paths: readonly string[]): Result<Pick<Project, "name" | "files">> {
  const [path = ""] = paths;
  const name = basename(path);
  const json = paths.length > 1 ? paths.find((one) => /\.json$/i.test(one)) : undefined;
  if (json !== undefined) return err(`${json}: a JSON tree cannot be combined with other files`);
  if (paths.length > 1 || isFolder(userPath(path)) || name === "mix.exs")
    return readProject(paths, TREE_LIMITS, DUMP_ADVICE);
  const text = readText(path, TREE_LIMITS.bytes);
  if (!text.ok) return err(`${path}: ${text.error.replace(/ \(--no-limits.*/, "")}`);
  return ok({ name, files: [{ file: name, text: text.value, isIgnored: isPrivateFile(path) }] });
}

/** Returns the reference of the tree as JSON, and prints what was assumed. */
export async function attachTree(list: string, flips: readonly string[]): Promise<Result<string>> {
  const project = readFiles(pathsIn(list));
  if (!project.ok) return project;
  const { name, files } = project.value;
  const source = treeSourceOf(files);
  if (!source.ok) return err(`${list}: ${source.error}`);
  const attach = (json: string): Result<string> => {
    markPrivateText(
      json,
      files.every(({ isIgnored }) => isIgnored),
    );
    return ok(attachText(name, json));
  };
  if ("json" in source.value)
    return flips.length > 0
      ? err("--flip needs Elixir code; a JSON tree has nothing to flip")
      : attach(source.value.json);
  const tree = await (await import("#elixir/load-tree.ts")).evaluateTree(source.value.files, flips);
  if (!tree.ok) return err(tree.error.startsWith(`${name}:`) ? tree.error : `${list}: ${tree.error}`);
  const { json, assumptions, switches } = tree.value;
  for (const text of assumptions) {
    const found = switches.find((one) => one.text === text);
    note(found === undefined ? text : `${text} (${found.isFlipped ? "flipped by " : ""}--flip ${found.id})`);
  }
  return attach(json);
}
