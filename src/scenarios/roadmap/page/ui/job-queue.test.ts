// The order in which the page's jobs reach the workers, and when the workers stop.

import { expect, test, vi } from "vitest";
import { fakeWorker } from "#testing/testkit/fake-worker.ts";
import type { ExperimentWorker } from "#worker/experiment-pool.ts";
import { createJobQueue, type WantedJob } from "./job-queue.ts";

/** The jobs that workers are computing, each with the function that answers it. */
const busy = new Map<unknown, (error?: string) => void>();

function startWorker(): ExperimentWorker {
  let job: unknown;
  return fakeWorker(
    ({ job: order, resolve }) => {
      job = order.job;
      busy.set(job, (error) => {
        busy.delete(job);
        resolve(error ? { ok: false, error } : { ok: true, value: { kind: "job", result: job, ms: 0 } });
      });
    },
    () => busy.delete(job),
  );
}

const JOBS = [..."abcr"].map(
  (key): WantedJob => ({
    key,
    kind: key === "r" ? "recordings" : "readings",
    order: { kind: "job", feature: "roadmap", scenario: "platform", job: key },
  }),
);
const expectBusy = (...keys: string[]) => vi.waitFor(() => expect([...busy.keys()]).toEqual(keys));

test("recordings go first, experiments one at a time, none after the page is left, and none twice", async () => {
  const queue = createJobQueue(startWorker, 2);
  const leave = queue.want(JOBS);
  await expectBusy("r");
  busy.get("r")?.();
  await expectBusy("a");
  busy.get("a")?.();
  await expectBusy("b");
  leave();
  await expectBusy();
  queue.want(JOBS);
  await expectBusy("b");
  busy.get("b")?.("out of memory");
  await expectBusy("c");
  expect(queue.store.getState()).toEqual({
    recordings: { r: "r" },
    readings: { a: "a" },
    problems: { b: "out of memory" },
  });
  queue.retry();
  busy.get("c")?.();
  await expectBusy("b");
});
