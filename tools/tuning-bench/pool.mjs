// Runs the rows' jobs on worker threads. A job with the same input runs once, so rows can share a measurement.
import { once } from "node:events";
import { Worker } from "node:worker_threads";

/** @typedef {<Input, Output>(job: (input: Input) => Promise<Output>, input: Input) => Promise<Output>} RunJob */

/**
 * @param {number} size
 * @returns {{ run: RunJob, close: () => Promise<unknown> }}
 */
export function openPool(size) {
  // Beside this file in the bundle. A literal URL would be taken for an asset.
  const script = import.meta.url.replace(/[^/]+$/, "worker.js");
  const workers = Array.from({ length: size }, () => new Worker(new URL(script)));
  const idle = [...workers];
  /** @type {((worker: Worker) => void)[]} */
  const waiting = [];
  /** @type {Map<string, Promise<any>>} */
  const results = new Map();

  /** @param {{ name: string, input: unknown }} task */
  async function perform(task) {
    /** @type {Worker} */
    const worker = idle.pop() ?? (await new Promise((resolve) => waiting.push(resolve)));
    worker.postMessage(task);
    const [output] = await once(worker, "message");
    const next = waiting.shift();
    if (next === undefined) idle.push(worker);
    else next(worker);
    return output;
  }

  return {
    run({ name }, input) {
      const key = JSON.stringify([name, input]);
      const result = results.get(key) ?? perform({ name, input });
      results.set(key, result);
      return result;
    },
    close: () => Promise.all(workers.map((worker) => worker.terminate())),
  };
}
