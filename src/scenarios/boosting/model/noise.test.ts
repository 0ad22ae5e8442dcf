/** The rules that keep early stopping and tuning from following the noise of few validation rows. */

import { expect, it } from "vitest";
import { bestRounds, DEFAULT_HYPERPARAMETERS, shouldStop } from "#ml/boosting/index.ts";
import { INITIAL } from "./parameters.ts";
import { isWorthProposing, type Trial } from "./search.ts";

const PLAIN = { ...DEFAULT_HYPERPARAMETERS, patience: 2 };

it("early stopping ignores a minimum before minRounds", () => {
  const [losses, floored] = [[5, 1, 4, 3, 3.5], { ...PLAIN, minRounds: 3 }];
  expect([bestRounds(PLAIN, losses), shouldStop(PLAIN, losses)]).toEqual([2, true]);
  expect([bestRounds(floored, losses), shouldStop(floored, losses)]).toEqual([4, false]);
  expect(shouldStop(floored, [...losses, 3])).toBe(true);
});

it("a loss that falls by less than the tolerance ends the fit", () => {
  const losses = [10, 1, 0.99, 0.98];
  expect([0, 0.001, 0.01].map((tolerance) => shouldStop({ ...PLAIN, tolerance }, losses))).toEqual([
    false,
    false,
    true,
  ]);
});

it("a gain of 1% is worth a vote on 5,000 validation rows, but not on 200", () => {
  const baseline = { values: INITIAL, validationLoss: 1 } as Trial;
  expect([5_000, 200].map((rows) => isWorthProposing([baseline], INITIAL, 0.99, rows))).toEqual([
    true,
    false,
  ]);
});
