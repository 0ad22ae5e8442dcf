// The Pools page on real runs: its button's steps, each ten seconds after the press.

import { expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import { ALL_ACTIONS } from "#catalog/actions.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { manifest } from "../manifest.ts";
import { createPoolsView } from "../view/pools-view.ts";
import { nextStep, poolsOutcome } from "./pools-outcome.ts";

function open(seed, plan, more = {}) {
  const options = optionsFor("agent-pools", seed, { ...manifest.scenarios[0].preset, ...more });
  const run = new Run({ ...options, inputs: scriptOf(plan, ALL_ACTIONS.specs) });
  return (seconds) => {
    run.advance(seconds * 1_000_000, Number.POSITIVE_INFINITY);
    expect(run.checks.firstViolation).toBeUndefined();
    return createPoolsView().render(run, {}, {}).data;
  };
}

test.each([
  [42, 0.5],
  [1, 4],
])(
  "seed %d: the pools grow after the load is raised at %d s, and are overrun without auto-scaling",
  (seed, atS) => {
    const at = open(seed, `at ${atS} s: submit 40 jobs per second\nat ${atS + 10} s: scale the pools to 1`);
    const grown = at(atS + 10);
    expect(poolsOutcome(grown)).toMatchObject({
      tone: "good",
      text: expect.stringMatching(/grown the pools from [34] to [7-9]/),
    });
    expect(nextStep(grown).action).toMatchObject({ kind: "set_pool_size", size: 1 });
    const overrun = at(atS + 20);
    expect(poolsOutcome(overrun)).toMatchObject({
      tone: "bad",
      text: expect.stringContaining("auto-scaling is off"),
    });
    const { waiting, agents } = overrun.queues;
    expect(waiting.length + agents.flatMap(({ jobs }) => jobs).length).toBe(overrun.traffic.open);
  },
);

test("the preset starts calm, and offers that load", () => {
  const calm = open(42, "")(4);
  expect(poolsOutcome(calm).tone).toBe("neutral");
  expect(nextStep(calm).action).toMatchObject({ kind: "set_job_rate", rate: 40 });
});

test("a crashed agent is not taken for auto-scaling", () => {
  const plan = "at 2 s: submit 1 jobs per second\nat 2.5 s: crash n1:agent_01";
  expect(poolsOutcome(open(42, plan, { restartPolicy: "manual" })(3.5))).toMatchObject({
    tone: "warning",
    text: expect.stringContaining("agent_01 is crashed"),
  });
});
