// The ticker keeps its news for the whole run, and named moments show on the page what their text says.
import { expect, test } from "vitest";
import { Run } from "../../analysis/run/run.ts";
import { MOMENTS } from "../../catalog/moments.ts";
import { openRun, optionsFor } from "../../dev/testkit/sim/open-run.ts";
import { readVariableValues } from "../../platform/cluster/index.ts";
import { createNews } from "./news.ts";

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
  const moment = MOMENTS.find(({ id }) => id === "nobody-moves-alone");
  if (moment === undefined) throw new Error("the moment is gone");
  const run = new Run(optionsFor(moment.scenario, moment.seed, {}));
  run.advance(moment.atUs, ALL);
  const rate = readVariableValues(run.world.nodes).find(({ name }) => name === "learning_rate");
  expect(rate).toMatchObject({ appliedBy: 4, agents: 10 });
});
