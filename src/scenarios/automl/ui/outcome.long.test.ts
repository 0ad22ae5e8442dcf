import { expect, test } from "vitest";
import { giveInput } from "#beam/world/give-input.ts";
import { openRun, optionsFor } from "#testing/testkit/sim/open-run.ts";
import { openOnTable } from "#testing/testkit/sim/run-on-table.ts";
import { manifest } from "../manifest.ts";
import { createPipelinesView } from "../view/pipelines-view.ts";
import { blocksOf, pathToBest, sourceOf, stepsOf } from "./family-tree.ts";
import { outcomeOf } from "./outcome.ts";

const { preset } = manifest.scenarios[0];

function open(changes = {}) {
  return openRun("automl", 42, { ...optionsFor("automl", 42, { ...preset, ...changes }), checks: false });
}

function at(run, seconds, ...actions) {
  for (const action of actions) expect(giveInput(run.world, { target: "network", ...action }).ok).toBe(true);
  run.advance(seconds * 1_000_000, Number.POSITIVE_INFINITY);
  return createPipelinesView().render(run, {}, {}).data;
}

test("five rounds raise the weak pipeline one step at a time, beside a random search with as many fits", () => {
  const run = open();
  at(run, 0.3);
  const data = at(run, 13, { kind: "set_search_rounds", rounds: 6 });
  const path = pathToBest(data);
  expect(path[0].score).toBeLessThan(0.7);
  expect(path.at(-1).score).toBeGreaterThan(0.95);
  for (const [i, one] of path.slice(1).entries())
    expect(stepsOf(one, path[i]).filter(({ isChanged }) => isChanged)).toHaveLength(
      one.model === path[i].model ? 1 : 2,
    );
  expect(new Set(blocksOf(data, 6).map(({ generation, lane }) => `${generation} ${lane}`)).size).toBe(6);
  const fitsOf = ({ candidates }) =>
    candidates.length * (1 + candidates.filter(({ support }) => support !== null).length) + 1;
  expect(data.search.randomSearch.fits).toBe(
    data.search.rounds.reduce((sum, round) => sum + fitsOf(round), 0),
  );
  expect(outcomeOf(data)).toEqual({
    tone: "warning",
    text: expect.stringMatching(/raised the pipeline .* Random search does better with as many/),
  });
}, 60_000);

test("a waiting search varies the chosen pipeline once, and reads the test rows only on request", () => {
  const run = openOnTable("automl", {
    ...preset,
    nodes: 1,
    agentsPerNode: 3,
    phaseMs: 100,
    rounds: 3,
    target: "body_mass_g",
  });
  expect(at(run, 14).search).toMatchObject({ phase: "wait", testScore: null, isStalled: false });
  expect(at(run, 14.3, { kind: "vary_pipeline", round: 1 }).search.isStalled).toBe(false);
  expect(
    at(run, 17)
      .search.rounds.slice(3)
      .map(({ candidates }) => candidates.map(({ parentRound }) => parentRound)),
  ).toEqual([[1, 1, 1]]);
  const tested = at(run, 18, { kind: "test_pipeline" });
  expect(tested.search.randomSearch.testScore).toBeGreaterThan(0.5);
  expect(outcomeOf(tested).text).toMatch(/R² .* test rows/);
  expect(run.checks.firstViolation).toBeUndefined();
});

test("the baseline leaves the search as it is", () => {
  const given = { nodes: 1, agentsPerNode: 3, phaseMs: 100, target: "species" };
  const [compared, alone] = [true, false].map((randomBaseline) =>
    at(openOnTable("automl", { ...given, randomBaseline }), 3),
  );
  expect(compared.selected).toHaveLength(3);
  expect(compared.search.rounds).toEqual(alone.search.rounds);
});

function searchWith(changes) {
  const selected = [0.6, 0.9, 0.8].map((score, i) => ({ round: i + 1, parentRound: i || null, score }));
  const search = {
    ...{ metric: "accuracy", phase: "wait", isStalled: false, testScore: null, rounds: selected },
    ...{ best: { round: 2, validationScore: 0.9 }, rows: { validation: 300, test: 300 } },
  };
  return { selected, search: { ...search, ...changes } };
}

test.each([
  [0.97, "warning", "does better"],
  [0.92, "neutral", "does about as well"],
  [0.8, "good", "does worse"],
])("0.9 against a random search's %d is %s: that %s", (validationScore, tone, verdict) => {
  expect(outcomeOf(searchWith({ randomSearch: { validationScore } }))).toEqual({
    tone,
    text: expect.stringMatching(
      `^One change raised the pipeline from 60.0% to 90.0%. Random search ${verdict}`,
    ),
  });
});

test("a test score is compared with a test score, and a search that found nothing better is no success", () => {
  const randomSearch = { validationScore: 0.6, testScore: 0.95 };
  expect(outcomeOf(searchWith({ randomSearch, testScore: 0.85 })).text).toMatch(
    /85.0% .* does better .* 95.0%/,
  );
  const best = { round: 1, validationScore: 0.6 };
  expect(outcomeOf(searchWith({ randomSearch, best })).tone).toBe("neutral");
});

test("where the generations run out, the last child stands beside its parent and keeps its arrow", () => {
  const blocks = blocksOf(searchWith({}), 2);
  expect(blocks.map((block) => sourceOf(blocks, block)?.round)).toEqual([undefined, 1, 2]);
});
