/** The thread that holds the Python interpreter; python-thread.ts is its caller. */

import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { workerData } from "node:worker_threads";
import { startInterpreter } from "#api/user-code/python/interpreter.ts";
import type { Interpreter } from "#api/user-code/python/protocol.ts";
import { err, ok, type Result } from "#beam/base/index.ts";
import type { ThreadData } from "./python-thread.ts";

const { folder, port, signal } = workerData as ThreadData;

function answer(result: Result<unknown>): void {
  port.postMessage(result);
  Atomics.store(signal, 0, 1);
  Atomics.notify(signal, 0);
}

try {
  const interpreter = await startInterpreter({
    indexURL: folder,
    importModule: (name) => import(/* @vite-ignore */ pathToFileURL(join(folder, name)).href),
  });
  port.on("message", (request: Parameters<Interpreter>) => {
    try {
      answer(ok(interpreter(...request)));
    } catch (error) {
      answer(err(`Python crashed: ${String(error)}`));
    }
  });
  answer(ok(null));
} catch (error) {
  answer(err(`Python could not start: ${String(error)}`));
}
