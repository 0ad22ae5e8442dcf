// @module-tag slow

import { expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { giveInput } from "#beam/world/give-input.ts";
import { readAccuracy, taskOf } from "#mabeam/platform/index.ts";
import { platformPreset } from "#scenarios/platform/index.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { createSearchReading } from "../../shared/view/search-reading.ts";
import { readHistory } from "./history.ts";
import { referenceScores } from "./reference-learner.ts";

function runUntil(seconds: number, parameters = {}) {
  const run = new Run(optionsFor("platform", 1, { nodes: 3, trialEveryTasks: 0, ...parameters }));
  run.advance(seconds * 1_000_000, Number.POSITIVE_INFINITY);
  return run;
}

test("the well-tuned learner's score depends on the number of examples alone", () => {
  const task = taskOf(runUntil(0).world.nodes[0]);
  const counts = [0, 1_000, 5_000, 20_000];
  const stepwise = counts.map((count) => referenceScores(task, [count])[0]);
  expect(referenceScores({ ...task }, counts.toReversed())).toEqual(stepwise.toReversed());
  expect(stepwise[1]).toBeGreaterThan(0.75);
  expect(stepwise[3]).toBeGreaterThan(0.95);
});

test("the chart ends on the current accuracy, and a crash takes no examples from the learner", () => {
  const run = runUntil(3.6);
  const hash = run.world.hash();
  const { lines } = readHistory(run);
  expect(lines.Agents.at(-1)).toBeCloseTo(100 * readAccuracy(run.world.nodes).accuracy.mean, 0);
  const before = lines["One well-tuned learner"].at(-1);
  expect(before).toBeGreaterThan(lines.Agents.at(-1) + 30);
  expect(run.world.hash()).toBe(hash);
  for (const target of ["n2", "n3"]) giveInput(run.world, { kind: "crash_node", target });
  run.advance(4_000_000, Number.POSITIVE_INFINITY);
  const after = readHistory(run).lines["One well-tuned learner"];
  expect(after.at(-1)).toBe(after[3]);
});

test.each([
  ["too low", { learningRate: 0.02 }],
  ["too high", { learningRate: 0.6, batchSize: 8 }],
])("the suggested value wins the vote when the learning rate is %s", (_, parameters) => {
  const run = runUntil(5, parameters);
  const hash = run.world.hash();
  const read = createSearchReading();
  const { variable, value, outlook } = read(run, { suggest: "1 learning_rate" }).suggestion.forecast;
  expect(outlook).toBe("likely");
  expect(run.world.hash()).toBe(hash);
  giveInput(run.world, { kind: "propose", target: variable, value });
  run.advance(7_500_000, Number.POSITIVE_INFINITY);
  const { search, status, suggestion } = read(run, { suggest: "2 learning_rate" });
  expect(suggestion.forecast).not.toMatchObject({ variable, value });
  expect(search.candidate).toEqual({ place: [value], standing: "accepted" });
  expect(status.text).toMatch(
    /^You proposed [\d.]+\. Accepted: 4 for, [0-2] against\. The value is on probation,/,
  );
  expect(search.evidence).toMatchObject([
    { purpose: "vote", by: "agent", verdict: "better", rows: { length: 6 } },
    { purpose: "probation", verdict: "running" },
  ]);
});

test("where no value is better than the current one, the suggestion says that it is unlikely to win", () => {
  const variable = { name: "ttl", type: "integer", min: 1, max: 1_000, initial: 300, metric: "cost" };
  const variables = [{ ...variable, measure: (ttl: number) => Math.abs(ttl - 300) + 1 }];
  const scenario = platformPreset({ features: [{ id: "cache", title: "Cache", summary: "", variables }] });
  const run = new Run({ ...optionsFor("platform", 1, { nodes: 1, trialEveryTasks: 0 }), scenario });
  run.advance(1_500_000, Number.POSITIVE_INFINITY);
  const { suggestion } = createSearchReading()(run, { suggest: "1 ttl" });
  expect(suggestion.forecast).toMatchObject({ inFavour: 0, outlook: "unlikely" });
});

test("where agents tune a feature's variable, the card and its suggestion are about that one", () => {
  const variable = { name: "ttl", type: "integer", min: 1, max: 1_000, initial: 900, metric: "cost" };
  const variables = [{ ...variable, measure: (ttl: number) => Math.abs(ttl - 300) + 1 }];
  const scenario = platformPreset({ features: [{ id: "cache", title: "Cache", summary: "", variables }] });
  const run = new Run({ ...optionsFor("platform", 1, { nodes: 1, trialEveryTasks: 0 }), scenario });
  run.advance(1_500_000, Number.POSITIVE_INFINITY);
  const { inPlay, suggestion } = createSearchReading()(run, { suggest: "1 ttl" });
  expect(inPlay.variable).toBe("ttl");
  expect(suggestion.forecast).toMatchObject({ variable: "ttl", inFavour: 2, asked: 2 });
  expect(Math.abs(suggestion.forecast.value - 300)).toBeLessThan(600);
});
