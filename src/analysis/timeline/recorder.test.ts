import { expect, test } from "vitest";
import { resolveParameters } from "#beam/world/scenario.ts";
import { supervisionBasics as scenario } from "#scenarios/supervision/scenarios/supervision-basics.ts";
import { Run } from "../run/run.ts";
import { Recorder } from "./recorder.ts";
import { Timeline } from "./timeline.ts";

function openRun(): Run {
  const parameters = resolveParameters(scenario, {});
  if (!parameters.ok) throw new Error(parameters.error);
  return new Run({ scenario, seed: 1, parameters: parameters.value, resources: {} });
}

/** Whether 500 events of known ground leave a near checkpoint, after checkpoints that have cost so many events each. */
function leavesNearOne(costs: readonly number[]): boolean {
  const run = openRun();
  const { branch } = new Timeline({ run });
  let paused = 0;
  const meter = () => run.world.events + paused;
  const recorder = new Recorder(run, [branch], { meter, interval: 1_000, budgetBytes: 1e9 });
  const capture = run.capture.bind(run);
  for (const cost of costs) {
    run.capture = () => {
      paused += cost;
      return capture();
    };
    run.step();
    recorder.take(branch, undefined);
  }
  for (let i = 0; i < 500; i++) run.step();
  recorder.afterReplay(branch, undefined);
  return recorder.nearest(branch, () => true) !== undefined;
}

test("one pause of the machine in the last checkpoint does not make all steps back long", () => {
  expect(leavesNearOne([1, 1, 1, 1_000])).toBe(true);
});

test("checkpoints that have become expensive for good are left less often", () => {
  expect(leavesNearOne([1, 1_000, 1_000, 1_000, 1_000])).toBe(false);
});

function recordWithExpensiveMeasuring(budgetBytes: number) {
  const run = openRun();
  let paused = 0;
  const capture = run.capture.bind(run);
  run.capture = () => {
    const taken = capture();
    // Only measuring reads the traces of a checkpoint that is never restored.
    return Object.defineProperty({ ...taken }, "traces", {
      get() {
        paused += 1_000;
        return taken.traces;
      },
    });
  };
  const timeline = new Timeline({
    run,
    meter: () => run.world.events + paused,
    interval: 100,
    budgetBytes,
  });
  while (run.world.events < 5_000) timeline.advance(Number.POSITIVE_INFINITY, 100);
  return { ...timeline.recording(), paused };
}

test("checkpoints stay dense, and within their budget, when measuring their size is expensive", () => {
  const [roomy, tight] = [recordWithExpensiveMeasuring(1e9), recordWithExpensiveMeasuring(200_000)];
  expect(roomy.checkpoints).toBeGreaterThan(40);
  expect(Math.max(roomy.paused, tight.paused)).toBeLessThanOrEqual(3_000);
  expect(tight.thinned).toBeGreaterThan(0);
  expect(tight.bytes).toBeLessThanOrEqual(200_000);
});

test("at the budget, few checkpoints are taken only to be evicted, and the newest is still recent", () => {
  const run = openRun();
  const timeline = new Timeline({ run, interval: 20, budgetBytes: 200_000 });
  while (run.world.events < 20_000) timeline.advance(Number.POSITIVE_INFINITY, 20);
  const { checkpoints, thinned } = timeline.recording();
  expect(thinned).toBeGreaterThan(0);
  expect(thinned).toBeLessThan(250);
  const sinceNewest = run.world.events - timeline.branch.checkpoints.last().events;
  expect(sinceNewest).toBeLessThan(run.world.events / checkpoints / 3);
});
