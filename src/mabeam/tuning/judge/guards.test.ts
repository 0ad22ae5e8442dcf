import { expect, test } from "vitest";
import { ANSWERED } from "../testkit/index.ts";
import { lacksMargin, mayHarmSlo } from "./guards.ts";

const counted = (bad, all) => [{ outcomes: { answered: { bad, good: all - bad } } }];

test.each([
  ["one bad event of few", [1, 250], 0, [], false, true],
  ["the same at the last look", [1, 250], 0, [], true, false],
  ["the usual share", [9, 1_000], 8, [], false, false],
  ["the same near a failure, even at the last look", [9, 1_000], 8, ["answered"], true, true],
  ["the same while the reference misses the SLO", [9, 1_000], 50, ["answered"], false, false],
])("the margin of a budget of 1%% with %s", (_what, own, usual, atRisk, isLast, isLacking) => {
  expect(lacksMargin([ANSWERED], counted(...own), counted(usual, 1_000), { atRisk, isLast })).toBe(isLacking);
});

test.each([
  [11, 9, true],
  [19, 11, true],
  [108, 100, false],
])("%i bad events of 1,000 against %i may harm a budget of 1%%: %s", (own, other, mayHarm) => {
  expect(mayHarmSlo([ANSWERED], counted(own, 1_000), counted(other, 1_000))).toBe(mayHarm);
});
