// @module-tag slow

import { expect, it } from "vitest";
import { startRemote } from "./thread.ts";

/** Vitest runs the source, which has no bundled entries, so the thread's program is in its address. */
const ENTRY = `data:text/javascript,${encodeURIComponent(`
  import { parentPort } from "node:worker_threads";
  import { expose } from "${new URL("../../node_modules/comlink/dist/esm/comlink.mjs", import.meta.url)}";
  const count = (n) => { for (let progress = 1; progress <= n; progress++) parentPort.postMessage({ progress }); };
  expose({ count, double: (n) => 2 * n, fail() { throw new Error("no"); }, exit: () => process.exit(3) }, parentPort);
`)}`;

it("answers calls, survives one that throws, and rejects all once the thread has died", async () => {
  const thread = startRemote(ENTRY);
  await expect(thread.call((api) => api.fail())).rejects.toThrow("no");
  expect(await thread.call((api) => api.double(21))).toBe(42);
  expect(thread.hasDied()).toBe(false);
  await expect(thread.call((api) => api.exit())).rejects.toThrow("it ended with the code 3");
  await expect(thread.call((api) => api.double(1))).rejects.toThrow("it ended with the code 3");
  expect(thread.hasDied()).toBe(true);
});

it("delivers all of a call's progress before its result", async () => {
  const thread = startRemote(ENTRY);
  const steps: number[] = [];
  await thread.call(
    (api) => api.count(3),
    (step) => steps.push(step),
  );
  expect(steps).toEqual([1, 2, 3]);
  await thread.call((api) => api.count(1));
  expect(steps).toEqual([1, 2, 3]);
  await thread.end();
});

it("does not count its own end as a death", async () => {
  const thread = startRemote(ENTRY);
  await thread.call((api) => api.double(1));
  await thread.end();
  expect(thread.hasDied()).toBe(false);
});
