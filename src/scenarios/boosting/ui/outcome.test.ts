// @module-tag slow

import { expect, test } from "vitest";
import { giveInput } from "#beam/world/give-input.ts";
import { openRun, optionsFor } from "#testing/testkit/sim/open-run.ts";
import { dataOf } from "../model/training-data.ts";
import { createBoostingView } from "../view/boosting-view.ts";
import { comparisonOf, nextStepOf, outcomeOf } from "./outcome.ts";
import { conditionOf, leafText } from "./wording.ts";

function open(changes = {}) {
  const parameters = { levelMs: 100, tuningTrials: 0, treeDepth: 2, rowShare: 1, ...changes };
  const run = openRun("boosting", 1, { ...optionsFor("boosting", 1, parameters), checks: false });
  const view = createBoostingView();
  const until = (isReached, params = {}) => {
    for (let step = 0; step < 400; step++) {
      run.advance(run.world.nowUs + 25_000, Number.POSITIVE_INFINITY);
      const { data } = view.render(run, {}, params);
      if (data !== null && isReached(data)) return data;
    }
    throw new Error("the page never showed it");
  };
  return { run, until };
}

test("each shard's bars are the residuals of its own rows, on both sides of the chosen threshold", () => {
  const { run, until } = open();
  const { tree, shards, growing } = until((data) => data.tree?.histograms?.leftBars != null, { class: 3 });
  expect([growing.round, tree.output, tree.focus]).toEqual([1, 3, 0]);
  const { frame, train } = dataOf(run.world.nodes[0]).task;
  const { column, threshold } = tree.rules[0];
  const { values } = frame.columns.find(({ name }) => name === column);
  const prior = train.filter((row) => frame.y[row] === 3).length / train.length;
  const total = (numbers) => numbers.reduce((sum, one) => sum + one, 0);
  let start = 0;
  const expected = shards.flatMap(({ rows }) => {
    const own = [...train.subarray(start, start + rows)];
    start += rows;
    return [true, false].map((isLeft) =>
      total(
        own
          .filter((row) => values[row] <= threshold === isLeft)
          .map((row) => Number(frame.y[row] === 3) - prior),
      ),
    );
  });
  const { shards: bars, leftBars, sum } = tree.histograms;
  const drawn = bars.flatMap((one) => [total(one.slice(0, leftBars)), total(one.slice(leftBars))]);
  for (const [at, value] of drawn.entries())
    expect(value / drawn[0]).toBeCloseTo(expected[at] / expected[0], 2);
  expect(Math.sign(drawn[0])).toBe(Math.sign(expected[0]));
  expect(total(sum)).toBe(total(drawn));
});

test.each([
  [{}, /^Crash n\d/],
  [{ nodes: 1, agentsPerNode: 3 }, /^Kill agent_03/],
])("with %o the button causes a takeover, and the log's rounds stay the same", (team, label) => {
  const { run, until } = open(team);
  const before = until(({ log }) => log.length === 1);
  const next = nextStepOf(before);
  expect(next.label).toMatch(label);
  expect(giveInput(run.world, next.action).ok).toBe(true);
  const moved = until(({ takeover }) => takeover !== null);
  expect(moved.shards.some(({ owner, holder }) => owner !== holder)).toBe(true);
  const [{ from, to }] = moved.takeover.moves;
  const after = until(({ takeover }) => takeover.rounds > 0);
  const held = { ...after, shards: moved.shards.map((shard) => ({ ...shard, isLost: false })) };
  expect(outcomeOf(held, "same").text).toMatch(new RegExp(`${to}.* took over the rows of .*${from}`));
  expect(outcomeOf(after, "same")).toEqual({
    tone: "good",
    text: expect.stringMatching(/the model is still exactly/),
  });
  expect(outcomeOf(after, "none").text).not.toContain("exactly");
  expect(outcomeOf(after, "different").tone).toBe("bad");
  const undisturbed = open(team).until(({ log }) => log.at(-1)?.round === after.log.at(-1).round);
  expect(after.log).toEqual(undisturbed.log);
  const returned = until(({ shards }) => shards.every(({ owner, holder }) => owner === holder));
  expect(outcomeOf(returned, "same").text).toMatch(
    new RegExp(`${to}.* stood in until .*${from}.* came back, .* still exactly`),
  );
  const bare = until(({ tree, growing }) => growing !== null && tree.rules.every((rule) => rule === null));
  expect(bare.previousTree.rules.some((rule) => rule !== null)).toBe(true);
});

test("the takeover is told for as long as the crashed node is down", () => {
  const { run, until } = open({ levelMs: 1_000, treeDepth: 1 });
  const { action } = nextStepOf(until(({ growing }) => growing !== null));
  giveInput(run.world, action);
  const { atUs } = until(({ takeover }) => takeover !== null).takeover;
  run.advance(atUs + 10_500_000, Number.POSITIVE_INFINITY);
  expect(
    outcomeOf(
      until(() => true),
      "same",
    ).text,
  ).toMatch(new RegExp(`^${action.target} crashed; .* stood in until`));
  giveInput(run.world, { kind: "restart_node", target: action.target });
  expect(until(({ nodes }) => nodes.every(({ isUp }) => isUp)).takeover).toBeNull();
});

test("the model counts as the same only once the invariant has compared a round, and holds", () => {
  const light = { title: "", checked: 1, violation: null };
  const violation = { atUs: 1, text: "", event: null };
  expect(
    [undefined, { ...light, applicable: false }, light, { ...light, violation }].map(comparisonOf),
  ).toEqual(["none", "none", "same", "different"]);
});

test("conditions and leaf values are short and keep what matters", () => {
  const rule = (threshold, categories = null) => conditionOf({ column: "x", threshold, categories });
  expect([rule(2007.5), rule(Math.fround(-0.123456)), rule(0, { first: ["a", "b", "c"], count: 5 })]).toEqual(
    ["≤ 2007.5", "≤ −0.1235", "in a, b, c +2"],
  );
  expect([0.126, -0.999, 12_345, -0.004, 0].map(leafText)).toEqual(["+.13", "−1", "+12k", "≈0", "≈0"]);
});
