/**
 * Starts Node's worker threads. Most answer calls through Comlink: `serveCalls` in the thread, `startRemote` outside it.
 * Shards and the experiment pool send messages of their own, which are the same in a browser and in a sandbox.
 */

import { parentPort, type TransferListItem, Worker, type WorkerOptions } from "node:worker_threads";
import { type Endpoint, expose, type Remote, wrap } from "comlink";
import { messageOf } from "../host/node/subcommand.ts";

export interface Thread<Message> {
  post(message: unknown, transfer?: readonly unknown[]): void;
  listen(hear: (message: Message) => void): void;
  /** Calls `hear` once if the thread ends other than by `end`. */
  onDeath(hear: (cause: string) => void): void;
  end(): Promise<void>;
}

export interface RemoteThread<Api> {
  /** It is rejected if the call throws or the thread dies. After `end` it never settles. */
  call<T>(request: (api: Remote<Api>) => Promise<T>): Promise<T>;
  hasDied(): boolean;
  end(): Promise<void>;
}

/** For `x.node-worker.ts`, `entry` is "x.node-worker.js", which tools/node-bundle.mjs writes beside the program. */
export function startThread<Message>(entry: string, options?: WorkerOptions): Thread<Message> {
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
    post: (message, transfer) => worker.postMessage(message, transfer as readonly TransferListItem[]),
    listen: (hear) => void worker.on("message", hear),
    onDeath: (hear) => void death.then(hear),
    async end() {
      isEnded = true;
      await worker.terminate();
    },
  };
}

export function startRemote<Api>(entry: string, options?: WorkerOptions): RemoteThread<Api> {
  const { post, listen, onDeath, end } = startThread(entry, options);
  const api = wrap<Api>({
    postMessage: post,
    addEventListener: (_type, listener) => listen((data) => (listener as (event: unknown) => void)({ data })),
    removeEventListener: () => undefined,
  });
  // A race with one promise of the thread's death would keep every answer in memory.
  const waiting = new Set<(error: Error) => void>();
  let death: Error | undefined;
  onDeath((cause) => {
    death = new Error(cause);
    for (const reject of waiting) reject(death);
  });
  return {
    call: (request) =>
      new Promise((resolve, reject) => {
        if (death !== undefined) throw death;
        waiting.add(reject);
        void request(api)
          .then(resolve, reject)
          .finally(() => waiting.delete(reject));
      }),
    hasDied: () => death !== undefined,
    end,
  };
}

export function serveCalls(api: object): void {
  expose(api, parentPort as unknown as Endpoint);
}
