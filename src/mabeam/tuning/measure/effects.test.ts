import * as fc from "fast-check";
import { expect, test } from "vitest";
import { ANSWERED, LATENCY, roundsOf, windowsOf } from "../testkit/index.ts";
import { missesIn } from "./assessment.ts";
import { directEffect, totalEffect } from "./effects.ts";
import { hasMoreBad } from "./outcomes.ts";

test("no estimate of a latency is negative, however the nodes differed before", async () => {
  const levels = (length) =>
    fc.array(fc.integer({ min: 1, max: 5_000 }), { minLength: length, maxLength: length });
  await fc.assert(
    fc.property(levels(5), levels(2), levels(3), (before, trial, control) => {
      const effect = directEffect(
        LATENCY,
        windowsOf(4, before),
        roundsOf(3, () => [trial, control]),
      );
      return effect.trial.mean > 0 && effect.control.mean > 0;
    }),
  );
});

test("spillover counts once for each group of nodes that would take the candidate", () => {
  expect(totalEffect({ gain: 0.3, error: 0 }, { gain: -0.2, error: 0 }, 0.4).gain).toBeCloseTo(-0.2);
});

test.each([
  [3, 40, 0, 400, true],
  [3, 40, 4, 400, false],
  [1, 10, 0, 10, false],
  [30, 40, 10, 40, true],
  [5, 5, 0, 0, false],
])("%i bad of %i against %i of %i is more than chance: %s", (bad, all, otherBad, otherAll, expected) => {
  expect(hasMoreBad({ bad, good: all - bad }, { bad: otherBad, good: otherAll - otherBad })).toBe(expected);
});

test.each([
  ["one bad window on all nodes", windowsOf(1, { bad: 10 }), { slos: ["answered"], isSevere: true }],
  ["one bad node", windowsOf(1, [{ bad: 20 }, 1, 1, 1, 1]), { slos: ["answered"], isSevere: false }],
  ["a slight miss in one window", windowsOf(1, [{ bad: 3 }, 1, 1, 1, 1]), null],
  ["the same for seconds", windowsOf(8, [{ bad: 3 }, 1, 1, 1, 1]), { slos: ["answered"], isSevere: false }],
  ["two good windows", windowsOf(2, 1), { slos: [], isSevere: false }],
])("misses in %s", (_what, readings, expected) => {
  expect(missesIn([ANSWERED], readings)).toEqual(expected);
  expect(missesIn([{ ...ANSWERED, judgesModel: true }], readings)).toBeNull();
});
