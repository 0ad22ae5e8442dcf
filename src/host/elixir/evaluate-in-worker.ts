/** The page's side of evaluating a supervision tree. Each evaluation gets a worker, which fetches Elixir on first use. */

import { wrap } from "comlink";
import type { evaluateTree, ImportedTree } from "../../elixir/load-tree.ts";
import type { ProjectFile } from "../../elixir/project/bundle.ts";
import { err, type Result } from "../../engine/base/index.ts";
import { keepParts } from "../keep-offline.ts";
import { loadFailure, naming } from "../load-code.ts";

export type Switches = ImportedTree["switches"];

/** It never rejects, and answers at once when `signal` is aborted. */
export async function evaluateInWorker(
  files: readonly ProjectFile[],
  flips: readonly string[],
  signal: AbortSignal,
): Promise<Result<ImportedTree>> {
  if (signal.aborted) return err("cancelled");
  const worker = new Worker(new URL("./tree.worker.ts", import.meta.url), { type: "module" });
  const result = await new Promise<Result<ImportedTree>>((resolve) => {
    worker.onerror = () => loadFailure().then(({ message }) => resolve(err(naming("Elixir", message))));
    signal.addEventListener("abort", () => resolve(err("cancelled")));
    wrap<typeof evaluateTree>(worker)(files, flips).then(
      (answer) => {
        keepParts("tree");
        resolve(answer as Result<ImportedTree>);
      },
      (error: Error) => resolve(err(`the code could not be evaluated (${error.message})`)),
    );
  });
  worker.terminate();
  return result;
}
