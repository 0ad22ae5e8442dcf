import * as fc from "fast-check";
import { expect, test } from "vitest";
import { expectedStepUs } from "../testkit/expected-step.ts";
import { type Gathered, type Gathering, gather } from "./gathering.ts";

const WAYS: readonly Gathering[] = ["synchronous", "one_backup", "asynchronous"];

/** Has the workers deliver in this order, each for the weights that it last received, and records which updates are used. */
function play(way: Gathering, workers: number, order: readonly number[]) {
  let state: Gathered<number> = { version: 0, waiting: [] };
  const holds: (number | undefined)[] = new Array<number>(workers).fill(0);
  const used: number[] = [];
  let wasted = 0;
  for (const [at, pick] of order.entries()) {
    const busy = holds.flatMap((version, worker) => (version === undefined ? [] : [worker]));
    expect(busy.length).toBeGreaterThan(0);
    const worker = busy[pick % busy.length] as number;
    const version = holds[worker] as number;
    holds[worker] = undefined;
    const step = gather(way, workers, state, { worker, version, change: at });
    if (way !== "asynchronous" && step.changes.length > 0) expect(step.staleness).toBe(0);
    state = step.next;
    for (const fed of step.feed) holds[fed] = state.version;
    used.push(...step.changes);
    if (step.isWasted) wasted++;
  }
  return { used, wasted, waiting: state.waiting.length };
}

test.each(WAYS)(
  "%s: every delivery is used once, waits, or came too late; and nobody is left idle",
  async (way) => {
    await fc.assert(
      fc.property(
        fc.integer({ min: 1, max: 6 }),
        fc.array(fc.nat(20), { maxLength: 80 }),
        (workers, order) => {
          const { used, wasted, waiting } = play(way, workers, order);
          expect(new Set(used).size).toBe(used.length);
          expect(used.length + wasted + waiting).toBe(order.length);
          if (way !== "one_backup") expect(wasted).toBe(0);
        },
      ),
    );
  },
);

test("of eight workers that are each slow in one step of twenty, one nearly always is", () => {
  expect(expectedStepUs(8, 100_000, { share: 0.05, factor: 4 }) / 1_000).toBeCloseTo(201, 0);
});
