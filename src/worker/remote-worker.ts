/**
 * Calls to a worker through Comlink, whether it is a web worker, a sandbox or a thread of Node:
 *
 *     const worker = connect<Api, number>(threadOf(new Worker(url)));
 *     const result = await worker.call((api) => api.train(rows), showShare);
 *
 * It adds two things to Comlink. A call fails when its worker dies. And a call can report progress, as plain data on the
 * worker's own port: a `proxy` callback needs a second port, which a sandbox may not have and which could overtake the result.
 */

import { type Remote, wrap } from "comlink";
import { explained, NOT_LOADED } from "./load-code.ts";
import type { WorkerLike } from "./worker-link.ts";

/** A worker's messages and lifetime. `threadOf` makes one in a browser, and cli/thread.ts in Node. */
export interface Thread {
  post(message: unknown, transfer?: readonly unknown[]): void;
  listen(onMessage: (message: unknown) => void): void;
  /** Reports that the worker has ended other than by `end`. */
  onDeath(listener: (cause: string) => void): void;
  end(): void | Promise<void>;
}

export interface RemoteWorker<Api, Progress = never> {
  /**
   * It is rejected if the call throws or the worker dies. After `end` it never settles. Progress goes to the newest call,
   * so a worker that reports it gets one call at a time.
   */
  call<T>(request: (api: Remote<Api>) => Promise<T>, onProgress?: (progress: Progress) => void): Promise<T>;
  hasDied(): boolean;
  end(): void | Promise<void>;
}

export function threadOf(worker: WorkerLike): Thread {
  return {
    post: (message, transfer = []) => worker.postMessage(message, transfer as Transferable[]),
    listen(onMessage) {
      worker.addEventListener("message", (event) => onMessage((event as MessageEvent).data));
      worker.start?.();
    },
    onDeath: (listener) =>
      worker.addEventListener("error", (event) => {
        event.preventDefault();
        // The event has no message if the worker's script could not be fetched.
        void explained((event as ErrorEvent).message || NOT_LOADED).then(listener);
      }),
    end: () => worker.terminate(),
  };
}

export function connect<Api, Progress = never>(thread: Thread): RemoteWorker<Api, Progress> {
  // A race with one promise of the worker's death would keep every answer in memory.
  const waiting = new Set<(error: Error) => void>();
  let death: Error | undefined;
  let report: ((progress: Progress) => void) | undefined;
  const api = wrap<Api>({
    postMessage: thread.post,
    addEventListener: (_type, listener) =>
      thread.listen((data) => {
        if (isProgress(data)) report?.(data.progress as Progress);
        else (listener as (event: unknown) => void)({ data });
      }),
    removeEventListener: () => undefined,
  });
  thread.onDeath((cause) => {
    death ??= new Error(cause);
    for (const reject of waiting) reject(death);
  });
  return {
    call: (request, onProgress) =>
      new Promise((resolve, reject) => {
        if (death !== undefined) throw death;
        report = onProgress;
        waiting.add(reject);
        void request(api)
          .then(resolve, reject)
          .finally(() => waiting.delete(reject));
      }),
    hasDied: () => death !== undefined,
    end() {
      report = undefined;
      waiting.clear();
      return thread.end();
    },
  };
}

/** In a worker: returns the function that reports the progress of the call that it is answering. */
export function progressReporter(port: { postMessage(message: unknown): void }): (progress: unknown) => void {
  return (progress) => port.postMessage({ progress });
}

export function isProgress(message: unknown): message is { readonly progress: unknown } {
  return typeof message === "object" && message !== null && "progress" in message;
}
