import { expect, test } from "vitest";
import { figureOf, summaryOf } from "./invariant-state.ts";

const holding = { violation: null };
const inapplicable = { violation: null, applicable: false };
const unchecked = { ...inapplicable, whyIdle: "it has read no server" };

test.each([
  [[holding, holding, inapplicable], "2/2", "2/2 hold, 1 not applicable"],
  [[holding, unchecked], "1 hold", "1 hold, 1 unchecked"],
  [[unchecked, inapplicable], "1 unchecked", "1 unchecked, 1 not applicable"],
  [
    [holding, { ...holding, expectedFailure: "no quorum" }],
    "1 expected failure",
    "1 expected failure, 1 hold",
  ],
  [[holding, { violation: "two leaders" }], "1 violated", "1 violated"],
])("the button's figure begins its name (%#)", (lights, figure, summary) => {
  expect([figureOf(lights), summaryOf(lights)]).toEqual([figure, summary]);
});
