import { expect, test } from "vitest";
import { openRun, optionsFor } from "../../../dev/testkit/sim/open-run.ts";
import { giveInput } from "../../../engine/world/give-input.ts";
import { JOB_RUNNER } from "../jobs.ts";
import { manifest } from "../manifest.ts";
import { createMemoryView } from "../view/memory-view.ts";
import { hasGained, pointOf } from "../view/trial-points.ts";
import { lookupOf, outcomeOf } from "./outcome.ts";

const { preset } = manifest.scenarios[0];

function open(changes = {}) {
  return openRun("agent-memory", 1, {
    ...optionsFor("agent-memory", 1, { ...preset, ...changes }),
    checks: false,
  });
}

function at(run, seconds, ...actions) {
  for (const action of actions) expect(giveInput(run.world, { target: "network", ...action }).ok).toBe(true);
  run.advance(seconds * 1_000_000, Number.POSITIVE_INFINITY);
  return createMemoryView().render(run, {}, {}).data;
}

test("the preset skips known failures, and needs fewer trials than no memory, which gets as few when stopped early", () => {
  const run = open();
  const data = at(run, 12);
  const lookup = lookupOf(data);
  const [nearest] = lookup.neighbours;
  expect([lookup.isSkipped, hasGained(nearest.entry)]).toEqual([true, false]);
  expect(data.points.find(({ id }) => id === nearest.entry.id).change).toBe(pointOf(lookup.situation).change);

  const options = optionsFor("agent-memory", 1, preset);
  const saving = JOB_RUNNER.run({ seed: 1, parameters: options.parameters, untilUs: 12_000_000 }, options);
  const { withMemory, withoutMemory, stoppedEarly } = saving;
  expect(withMemory.trials).toBe(data.summary.trialsRun);
  expect(withMemory.trials).toBeLessThan(0.85 * withoutMemory.trials);
  expect(Math.abs(stoppedEarly.trials - withMemory.trials)).toBeLessThan(3);
  expect(outcomeOf(data, lookup, { seconds: 12, saving, problem: null })).toEqual({
    tone: "good",
    text: expect.stringContaining("stopping early"),
  });

  const erased = at(run, 12.01, ...data.agents.map((target) => ({ kind: "erase_memory", target })));
  expect(lookupOf(erased)?.isSkipped).not.toBe(true);
}, 60_000);
