/** Tells what a user has given as a supervision tree: JSON, Elixir code, or something that is refused. It needs no compiler. */

import { err, normaliseText, ok, type Result } from "#beam/base/index.ts";
import { filesOfBundle, type ProjectFile } from "#elixir/project/bundle.ts";
import { isErlangFile, PROJECT_LIMITS, type ProjectLimits } from "#elixir/project/files.ts";

export const TREE_LIMITS: ProjectLimits = {
  files: 4 * PROJECT_LIMITS.files,
  /**
   * Elixir code from which a tree is imported.
   * @limit Supervision trees
   */
  bytes: 20_000_000,
};

/** The fence around code that was copied from a chat or a README. */
const FENCE = /^[ \t]*```\w*[ \t]*$/gm;
const ERLANG_MODULE = /^-(module|behaviou?r|export)\s*\(.*\)\s*\./m;
/** The way out for a project that is written in Erlang. */
export const DUMP_ADVICE =
  "dump the running application with dump_tree.exs, and give the JSON file that it writes (docs/your-tree.md)";

export type TreeSource = { readonly json: string } | { readonly files: readonly ProjectFile[] };

/** Pasted text has the file name "". */
export function treeSourceOf(given: readonly ProjectFile[]): Result<TreeSource> {
  const [only] = given.length === 1 ? given : [];
  if (only === undefined)
    return ok({ files: given.map(({ file, text }) => ({ file, text: normaliseText(text) })) });
  const unfenced = only.text.replace(FENCE, "");
  if (/^\s*\{\s*["}]/.test(unfenced)) return ok({ json: unfenced });
  const isErlang =
    isErlangFile(only.file) || (ERLANG_MODULE.test(only.text) && !only.text.includes("defmodule"));
  if (isErlang) return err(`Erlang is not read; ${DUMP_ADVICE}`);
  if (unfenced.trim() === "") return err("there is no code to import");
  if (only.text.length > TREE_LIMITS.bytes)
    return err(`Elixir code may have at most ${TREE_LIMITS.bytes / 1e6} MB`);
  return ok({ files: filesOfBundle(only.file, normaliseText(only.text).replace(FENCE, "")) });
}
