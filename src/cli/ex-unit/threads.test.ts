import { expect, it } from "vitest";
import { worthwhileWorkers } from "./threads.ts";

it("uses every core for a long suite, and starts no thread that would not repay its compiling", () => {
  const workersFor = (left: number): number => worthwhileWorkers(1_000, { busyMs: 2_000, done: 20, left }, 8);
  expect([10, 50, 1_000].map(workersFor)).toEqual([0, 2, 7]);
});
