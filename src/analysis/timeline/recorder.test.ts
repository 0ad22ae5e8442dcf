import { expect, test } from "vitest";
import { resolveParameters } from "../../engine/world/scenario.ts";
import { supervisionBasics as scenario } from "../../features/supervision/scenarios/supervision-basics.ts";
import { Run } from "../run/run.ts";
import { Recorder } from "./recorder.ts";
import { Timeline } from "./timeline.ts";

/** Whether 500 events of known ground leave a near checkpoint, after checkpoints that have cost so many events each. */
function leavesNearOne(costs: readonly number[]): boolean {
  const parameters = resolveParameters(scenario, {});
  if (!parameters.ok) throw new Error(parameters.error);
  const run = new Run({ scenario, seed: 1, parameters: parameters.value, resources: {} });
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
