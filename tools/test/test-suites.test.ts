import { expect, it } from "vitest";
import { chooseStages } from "./test-suites.mjs";

const names = (selection) => chooseStages(selection).map(({ name }) => name);

it("the full suite is `npm test` and the long suite, which has all stages of the gate", () => {
  expect(names({ suite: "full" })).toEqual([...names({ suite: "short" }), ...names({ suite: "long" })]);
  expect(names({ suite: "long" })).toEqual(expect.arrayContaining(names({ suite: "gate" })));
});

it("the released names of the long stages still run the whole long suite", () => {
  const stages = ["long-unit", "long-browser", "engines", "campaign"];
  expect(names({ suite: "short", stages })).toEqual(names({ suite: "long" }));
});

it.each([
  ["short", 1],
  ["gate", 1],
  ["long", 0],
  ["full", 0],
])("the suite %s retries a browser test %i times, also in a chosen stage", (suite, retries) => {
  for (const stages of [[], ["gate-browser"]])
    expect(new Set(chooseStages({ suite, stages }).map((stage) => stage.retries))).toEqual(
      new Set([retries]),
    );
});

it("a stage that only the full suite has never retries, also under `npm test`", () => {
  expect(chooseStages({ suite: "short", stages: ["full-browser"] })).toMatchObject([{ retries: 0 }]);
});

it("only the gate adds the tests of changed folders", () => {
  const changed = ["src/scenarios/federated/checkers.ts"];
  expect(chooseStages({ suite: "gate", changed }).slice(-2)).toMatchObject([
    { name: "changed-browser", files: ["e2e/scenarios/federated.spec.ts"] },
    { name: "changed-unit", files: ["src/scenarios/federated/federated.long.test.ts"] },
  ]);
  expect(names({ suite: "short", changed })).toEqual(names({ suite: "short" }));
});

it.each([
  [{ stages: ["units"] }, 'no stage "units"'],
  [{ features: ["sering"] }, 'no feature "sering"'],
])("refuses %j", (selection, message) => {
  expect(() => chooseStages({ suite: "short", ...selection })).toThrow(message);
});
