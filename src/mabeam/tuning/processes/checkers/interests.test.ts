import { expect, test } from "vitest";
import { TUNING } from "../../model/index.ts";
import { describeStepBack } from "./interests.ts";

const trial = (number, value, rest) => ({
  ...{ number, study: "s", epoch: 0, ...rest },
  changes: [{ variable: "x", value, baseValue: value === 2 ? 1 : 2, baseVersion: 0 }],
});

/** The team has voted for x = 2, at a loss for the interest `cost`. */
const LEFT = trial(2, 2, { vote: "accepted", from: { x: 1 }, effects: { cost: { gain: -1, error: 0 } } });
const STUDY = { observations: [{ values: { x: 1 } }], memory: { values: { x: 2 }, misses: { slos: [] } } };

test.each([
  ["is allowed after a return to them", trial(3, 1, { patienceUs: 0 }), false],
  ["is a violation if the return came before the vote", trial(1, 1, { patienceUs: 0 }), true],
  ["is a violation after a return to other values", trial(3, 5, { patienceUs: 0 }), true],
  ["is a violation after an ordinary trial of them", trial(3, 1), true],
])("trying the values that the team has left %s", (_what, other, isViolation) => {
  const before = {
    variables: { x: { version: 1 } },
    [TUNING]: { trials: [LEFT, other], studies: { s: STUDY } },
  };
  expect(describeStepBack(trial(4, 1, { interest: "cost" }), { before }) !== undefined).toBe(isViolation);
});
