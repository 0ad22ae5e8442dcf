/** The page's side of evaluating a supervision tree. Each evaluation gets a worker, which fetches Elixir on first use. */

import { err, type Result } from "#beam/base/index.ts";
import type { evaluateTree, ImportedTree } from "#elixir/load-tree.ts";
import type { ProjectFile } from "#elixir/project/bundle.ts";
import { connectWorker } from "../connect-worker.ts";
import { keepParts } from "../keep-offline.ts";

export type Switches = ImportedTree["switches"];

const WORDS = { subject: "Elixir", failure: "the code could not be evaluated" };

/** It never rejects, and answers at once when `signal` is aborted. */
export async function evaluateInWorker(
  files: readonly ProjectFile[],
  flips: readonly string[],
  signal: AbortSignal,
): Promise<Result<ImportedTree>> {
  if (signal.aborted) return err("cancelled");
  const worker = new Worker(new URL("./tree.worker.ts", import.meta.url), { type: "module" });
  const { call, end } = connectWorker<typeof evaluateTree>(worker, WORDS);
  const result = await new Promise<Result<ImportedTree>>((resolve) => {
    signal.addEventListener("abort", () => resolve(err("cancelled")));
    void call(async (evaluate) => {
      const answer = await evaluate(files, flips);
      keepParts("tree");
      return answer as Result<ImportedTree>;
    }).then(resolve);
  });
  end();
  return result;
}
