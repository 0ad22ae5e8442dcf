// Runs the rows' jobs on worker threads. A job with the same input runs once, so rows can share a measurement.
import { startRemote } from "#cli/thread.ts";
import { createPool } from "#worker/worker-pool.ts";

/** @typedef {<Input, Output>(job: (input: Input) => Promise<Output>, input: Input) => Promise<Output>} RunJob */

/**
 * @param {number} size
 * @returns {{ run: RunJob, close: () => void }}
 */
export function openPool(size) {
  const pool = createPool({ size, start: () => startRemote("worker.js") });
  /** @type {Map<string, Promise<any>>} */
  const results = new Map();
  return {
    run({ name }, input) {
      const key = JSON.stringify([name, input]);
      const result = results.get(key) ?? pool.run({ name, input });
      results.set(key, result);
      return result;
    },
    close: pool.rest,
  };
}
