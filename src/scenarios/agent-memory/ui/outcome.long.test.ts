import { expect, test } from "vitest";
import { giveInput } from "#beam/world/give-input.ts";
import { openRun, optionsFor } from "#testing/testkit/sim/open-run.ts";
import { JOB_RUNNER } from "../jobs.ts";
import { manifest } from "../manifest.ts";
import { createMemoryView } from "../view/memory-view.ts";
import { changeIn, hasGained } from "../view/trial-points.ts";
import { jobOf, nextArms } from "./comparison.ts";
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
  expect(data.points.find(({ id }) => id === nearest.entry.id).change).toBe(changeIn(lookup.situation));

  const options = optionsFor("agent-memory", 1, preset);
  const order = { seed: 1, parameters: options.parameters, untilUs: 12_000_000 };
  const arms = {};
  while (nextArms(arms).length > 0)
    for (const name of nextArms(arms)) arms[name] = JOB_RUNNER.run(jobOf(name, order, arms), options);
  const { withMemory, withoutMemory, stoppedEarly } = arms;
  expect(withMemory.trials).toBe(data.summary.trialsRun);
  expect(withMemory.trials).toBeLessThan(0.85 * withoutMemory.trials);
  expect(Math.abs(stoppedEarly.trials - withMemory.trials)).toBeLessThan(3);
  expect(outcomeOf(data, lookup, { seconds: 12, ...arms, problem: null })).toEqual({
    tone: "neutral",
    text: expect.stringContaining(`Just stopping after ${stoppedEarly.trials} trials does as well`),
  });

  const erased = at(run, 12.01, ...data.agents.map((target) => ({ kind: "erase_memory", target })));
  expect(lookupOf(erased)?.isSkipped).not.toBe(true);
}, 60_000);

test.each([
  ["pending", "Running the first 12 s", undefined, ["withMemory", "withoutMemory"]],
  [
    "good",
    "ran 30 trials instead of 50. Their model scores 90.0% with memory and 90.0% without.$",
    { trials: 30, accuracy: 0.9 },
    ["stoppedEarly"],
  ],
  ["warning", "scores 80.0% with memory and 90.0% without", { trials: 30, accuracy: 0.8 }, ["stoppedEarly"]],
  ["warning", "saved nothing", { trials: 50, accuracy: 0.9 }, []],
])("before its third run, a comparison is %s: %s", (tone, text, withMemory, next) => {
  const comparison = { seconds: 12, problem: null, withMemory, withoutMemory: { trials: 50, accuracy: 0.9 } };
  expect(outcomeOf({ summary: {} }, undefined, comparison)).toEqual({
    tone,
    text: expect.stringMatching(text),
  });
  expect(nextArms(comparison)).toEqual(next);
});

test.each([
  [0.8, "good"],
  [0.9, "neutral"],
  [0.95, "warning"],
])("memory at 0.9 against stopping early at %d is %s", (accuracy, tone) => {
  const arms = { withMemory: { trials: 30, accuracy: 0.9 }, withoutMemory: { trials: 50, accuracy: 0.9 } };
  const comparison = { seconds: 12, problem: null, ...arms, stoppedEarly: { trials: 30, accuracy } };
  expect(outcomeOf({ summary: {} }, undefined, comparison).tone).toBe(tone);
});
