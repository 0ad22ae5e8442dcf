// @vitest-environment happy-dom
import { beforeEach, expect, it, vi } from "vitest";
import { fakeWorker } from "#testing/testkit/fake-worker.ts";
import { createJobBatch } from "./job-batch.ts";

const workers = [];

function startWorker() {
  const worker = { isEnded: false, resolve: undefined };
  workers.push(worker);
  return fakeWorker(
    ({ resolve }) => Object.assign(worker, { resolve }),
    () => Object.assign(worker, { isEnded: true }),
  );
}

beforeEach(() => {
  workers.length = 0;
  vi.stubGlobal("navigator", { hardwareConcurrency: 4 });
  return vi.unstubAllGlobals;
});

const jobs = (...keys: string[]) => keys.map((key) => ({ key, title: `Job ${key}`, order: {} }));
const finish = ({ resolve }, result) => resolve({ ok: true, value: { result } });

it("keeps the results of the other jobs when one fails, and then ends its workers", async () => {
  const { store, start } = createJobBatch(startWorker);
  const done = start(jobs("a", "b"));
  expect(store.getState().isRunning).toBe(true);
  workers[0].resolve({ ok: false, error: "no such run" });
  finish(workers[1], 2);
  await done;
  expect(store.getState()).toEqual({
    results: { b: 2 },
    isRunning: false,
    problem: "Job a failed: no such run",
  });
  expect(workers.map(({ isEnded }) => isEnded)).toEqual([true, true]);
});

it("a batch that is replaced reports no failure, and does not stop its successor", async () => {
  const { store, start } = createJobBatch(startWorker);
  const [first, second] = [start(jobs("a")), start(jobs("b"))];
  await first;
  expect(workers.map(({ isEnded }) => isEnded)).toEqual([true, false]);
  expect(store.getState()).toEqual({ results: {}, isRunning: true, problem: null });
  finish(workers[1], 2);
  await second;
  expect(store.getState().results).toEqual({ b: 2 });
});
