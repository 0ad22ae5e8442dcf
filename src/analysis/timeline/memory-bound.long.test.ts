/** What checkpoints really keep alive stays near their budget, however long the run. */

import { expect, test } from "vitest";
import { openRun } from "#testing/testkit/sim/open-run.ts";
import { firstOf } from "./past.ts";
import { reachableBytes } from "./recorder.ts";
import { Timeline } from "./timeline.ts";

/** Everything that the checkpoints refer to, apart from what the first one and `heldAnyway` hold. */
function retainedBytes({ branch }: Timeline, heldAnyway?: object): number {
  const seen = new Set<object>();
  const first = firstOf(branch);
  reachableBytes([first, heldAnyway], seen);
  let bytes = 0;
  for (let at = branch.checkpoints.next(first); at !== undefined; at = branch.checkpoints.next(at))
    bytes += reachableBytes(at, seen);
  return bytes;
}

test("reachableBytes counts shared objects once, and looks into maps and typed arrays", () => {
  const weights = new Float32Array(25_000);
  const bytes = reachableBytes([new Map([["a", { weights }]]), weights], new Set());
  expect(bytes).toBeGreaterThan(100_000);
  expect(bytes).toBeLessThan(101_000);
});

test.each([
  { scenario: "learning-cluster", seconds: 20, budgetBytes: 16e6 },
  { scenario: "who-gets-the-gpu", seconds: 400, budgetBytes: 2e6 },
  { scenario: "supervision-basics", seconds: 300, budgetBytes: 2e6 },
])(
  "the checkpoints of $scenario keep no more alive than their budget",
  ({ scenario, seconds, budgetBytes }) => {
    const run = openRun(scenario, 42);
    run.world.flights.recording = true;
    const timeline = new Timeline({ run, interval: 1_000, budgetBytes });
    for (const factor of [1, 2]) {
      timeline.advance(factor * seconds * 1e6, Number.POSITIVE_INFINITY);
      expect(timeline.recording().thinned).toBeGreaterThan(0);
      // The recorder works with an estimate.
      expect(retainedBytes(timeline, timeline.run.capture())).toBeLessThan(1.25 * budgetBytes);
      // The budget also pays for the history that the checkpoints share with the present, such as an auction's last rounds.
      expect(retainedBytes(timeline)).toBeGreaterThan(0.6 * budgetBytes);
    }
  },
);
