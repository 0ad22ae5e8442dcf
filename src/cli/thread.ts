/** Starts Node's worker threads. They answer calls through Comlink: `serveCalls` in the thread, `startRemote` outside it. */

import { parentPort, type Transferable, Worker, type WorkerOptions } from "node:worker_threads";
import { type Endpoint, expose } from "comlink";
import { messageOf } from "#api/node/subcommand.ts";
import { connect, type RemoteWorker, type Thread } from "#worker/remote-worker.ts";

/** For `x.node-worker.ts`, `entry` is "x.node-worker.js", which tools/build/node-bundle.mjs writes beside the program. */
function startThread(entry: string, options?: WorkerOptions): Thread {
  const worker = new Worker(new URL(entry, import.meta.url), options);
  let isEnded = false;
  const death = new Promise<string>((resolve) => {
    const die = (cause: string): void => {
      if (!isEnded) resolve(cause);
    };
    worker.on("error", (error) => die(messageOf(error)));
    worker.on("exit", (code) => die(`it ended with the code ${code}`));
  });
  return {
    post: (message, transfer) => worker.postMessage(message, transfer as readonly Transferable[]),
    listen: (onMessage) => void worker.on("message", onMessage),
    onDeath: (listener) => void death.then(listener),
    async end() {
      isEnded = true;
      await worker.terminate();
    },
  };
}

export function startRemote<Api, Progress = never>(
  entry: string,
  options?: WorkerOptions,
): RemoteWorker<Api, Progress> {
  return connect(startThread(entry, options));
}

export function serveCalls(api: object): void {
  expose(api, parentPort as unknown as Endpoint);
}
