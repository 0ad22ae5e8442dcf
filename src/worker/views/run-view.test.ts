// The ticker keeps its news for the whole run.
import { expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { readVariableValues } from "#mabeam/platform/index.ts";
import { openRun, optionsFor } from "#testing/testkit/sim/open-run.ts";
import { createNews } from "./run-view.ts";

const ALL = Number.POSITIVE_INFINITY;

test("the first election outlives any amount of routine events, played, sought or restored", () => {
  const run = openRun("learning-cluster", 42);
  const played = createNews();
  run.advance(1_000_000, ALL);
  for (let seq = 0; seq < 20_000; seq++) {
    run.domain.add({ atUs: 1_000_000, node: 0, seq, name: "variables.vote_cast", data: { agent: "a" } });
    if (seq % 1_000 === 0) played(run, "operator");
  }
  const lines = played(run, "operator");
  expect(lines.some(({ text }) => /became the leader of term 1/.test(text))).toBe(true);
  expect(lines.length).toBeLessThan(100);
  const other = openRun("learning-cluster", 42);
  other.restore(run.capture());
  expect(createNews()(other, "operator")).toEqual(lines);
});

test("ten agents change their mind: some use the value already", () => {
  const run = new Run(optionsFor("partition-3-2", 42, {}));
  run.advance(3_510_000, ALL);
  const rate = readVariableValues(run.world.nodes).find(({ name }) => name === "learning_rate");
  expect(rate).toMatchObject({ appliedBy: 4, agents: 10 });
});
