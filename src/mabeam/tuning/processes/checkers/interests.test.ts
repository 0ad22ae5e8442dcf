import { expect, test } from "vitest";
import { TUNING } from "../../model/index.ts";
import { describeStepBack } from "./interests.ts";

const trial = (number, value, rest) => ({
  ...{ number, study: "s", epoch: 0, ...rest },
  changes: [{ variable: "x", value, baseValue: value === 2 ? 1 : 2, baseVersion: 0 }],
});

/** The team has voted for x = 2, at a loss for the interest `cost`. */
const LEFT = trial(2, 2, { vote: "accepted", from: { x: 1 }, effects: { cost: { gain: -1, error: 0 } } });

test.each([
  ["is a violation", [], true],
  ["is allowed while an SLO is missed", ["answered"], false],
])("trying the values that the team has left %s", (_what, slos, isViolation) => {
  const study = { observations: [{ values: { x: 1 } }], memory: { values: { x: 2 }, misses: { slos } } };
  const before = {
    variables: { x: { version: 1 } },
    [TUNING]: { trials: [LEFT, trial(3, 1)], studies: { s: study } },
  };
  expect(describeStepBack(trial(4, 1, { interest: "cost" }), { before }) !== undefined).toBe(isViolation);
});
