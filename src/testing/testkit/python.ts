/** One Python interpreter for all tests of a thread, because Pyodide takes seconds to start. Its calls share no state. */

import { resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { startInterpreter } from "#api/user-code/python/interpreter.ts";
import type { Interpreter } from "#api/user-code/python/protocol.ts";

let interpreter: Promise<Interpreter> | undefined;

export function sharedInterpreter(): Promise<Interpreter> {
  const folder = resolve("node_modules/pyodide");
  interpreter ??= startInterpreter({
    indexURL: folder,
    importModule: (name) => import(/* @vite-ignore */ pathToFileURL(resolve(folder, name)).href),
  });
  return interpreter;
}
