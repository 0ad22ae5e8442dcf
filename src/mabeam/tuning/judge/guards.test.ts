import { expect, test } from "vitest";
import { ANSWERED, STUDY } from "../testkit/index.ts";
import { lacksMargin, mayBreak, mayHarmSlo, mayRepairConstraint } from "./guards.ts";

const counted = (bad, all) => [{ outcomes: { answered: { bad, good: all - bad } } }];

test.each([
  ["one bad event of few", [1, 250], 0, false, true],
  ["the same at the last look", [1, 250], 0, true, false],
  ["most of the budget at the last look", [9, 1_000], 2, true, true],
  ["the usual share", [9, 1_000], 8, false, false],
  ["a reference that misses the SLO", [30, 1_000], 11, false, false],
])("the margin of a budget of 1%% with %s", (_what, own, usual, isLast, isLacking) => {
  expect(lacksMargin([ANSWERED], counted(...own), counted(usual, 1_000), isLast)).toBe(isLacking);
});

test.each([
  [11, 9, true],
  [19, 11, true],
  [108, 100, false],
])("%i bad events of 1,000 against %i may harm a budget of 1%%: %s", (own, other, mayHarm) => {
  expect(mayHarmSlo([ANSWERED], counted(own, 1_000), counted(other, 1_000))).toBe(mayHarm);
});

test.each([
  [0.085, true],
  [0.07, false],
])("a share that rises to %f, with a standard error of 0.01, may break a limit of 0.1: %s", (mean, may) => {
  const sample = (level) => ({ count: 9, mean: level, squares: 0.0072 });
  const effect = { gain: -0.5, error: 0.2, control: sample(0.05), trial: sample(mean) };
  expect(mayBreak(STUDY.constraints[0], effect)).toBe(may);
});

test.each([
  [[], false],
  [["stale"], true],
])(
  "a breach that is too slight for one trial, with %j known as broken, may be repaired: %s",
  (breached, may) => {
    const sample = (level) => ({ count: 9, mean: level, squares: 0.0072 });
    const effect = { control: sample(0.105), trial: sample(0.05) };
    expect(mayRepairConstraint(STUDY.constraints[0], effect, breached)).toBe(may);
  },
);
