/** Entry point for reading a supervision tree. It is apart from `index.ts`, so that a run does not load the interpreter. */

import type { Result } from "#beam/base/index.ts";
import { loadElixir } from "./load.ts";
import type { ProjectFile } from "./project/bundle.ts";
import { type ImportedTree, importTree } from "./tree/import-tree.ts";

export type { ImportedTree };

export async function evaluateTree(
  files: readonly ProjectFile[],
  flips: readonly string[],
): Promise<Result<ImportedTree>> {
  return importTree(files, (await loadElixir()).parse, flips);
}
