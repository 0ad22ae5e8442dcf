// A constraint counts as broken only beyond chance, and a level near its limit does not flicker.

import { expect, test } from "vitest";
import type { Goal } from "../model/index.ts";
import { findBreaches, type TalliedRound } from "./breaches.ts";

const metric = { id: "good", title: "Good answers", hint: "", unit: "", kind: "counter" } as Goal["metric"];
const QUALITY: Goal = { key: "", metric, statistic: "ratio", per: ["calls"], isMaximized: true, limit: 0.9 };

function randomFrom(seed: number): () => number {
  let state = seed * 7_919;
  return () => {
    state = (state * 48_271) % 2_147_483_647;
    return state / 2_147_483_647;
  };
}

function round(amount: number, weight: number, hasNewValues = false): TalliedRound {
  return { tallies: [{ amount, weight }], hasNewValues };
}

/** 25 answers a round, which are good with each phase's chance. */
function answers(seed: number, ...phases: readonly [rounds: number, chance: number][]): TalliedRound[] {
  const random = randomFrom(seed);
  return phases.flatMap(([length, chance]) =>
    Array.from({ length }, (_, at) =>
      round(Array.from({ length: 25 }).filter(() => random() < chance).length, 25, at === 0),
    ),
  );
}

const SEEDS = Array.from({ length: 20 }, (_, at) => at + 1);

test("a level at its limit is rarely taken for a breach in two minutes, and one just within it never", () => {
  const alarmsAt = (chance: number): number =>
    SEEDS.flatMap((seed) => findBreaches(QUALITY, answers(seed, [240, chance]))).length;
  expect(alarmsAt(0.9)).toBeLessThanOrEqual(2);
  expect(alarmsAt(0.92)).toBe(0);
});

test("86% against 90% is one breach that lasts, and ends once when the level has recovered", () => {
  for (const seed of SEEDS) {
    const lasting = findBreaches(QUALITY, answers(seed, [20, 0.97], [240, 0.86]));
    expect(lasting).toMatchObject([{ isOver: false }]);
    expect(lasting[0]?.proved).toBeLessThan(20 + 120);
    const cured = findBreaches(QUALITY, answers(seed, [40, 0.7], [60, 0.93]));
    expect(cured).toMatchObject([{ isOver: true }]);
    expect(Math.abs((cured[0]?.last ?? 0) - 39)).toBeLessThan(10);
  }
});

test("a few answers prove nothing, but one event breaks a limit of zero until ten seconds have had none", () => {
  expect(findBreaches(QUALITY, [round(1, 2), round(2, 3)])).toEqual([]);
  const never = { ...QUALITY, isMaximized: false, limit: 0 };
  const clean = (length: number): TalliedRound[] => Array.from({ length }, () => round(0, 25));
  expect(findBreaches(never, [round(1, 25), ...clean(19)])).toMatchObject([{ isOver: false }]);
  expect(findBreaches(never, [round(1, 25), ...clean(20)])).toMatchObject([{ last: 0, isOver: true }]);
});

test("a mean is judged by the spread of its rounds, and may lie exactly at its limit", () => {
  const memory: Goal = { ...QUALITY, statistic: "mean", isMaximized: false, limit: 0.3 };
  const levels = (level: (at: number) => number): TalliedRound[] =>
    Array.from({ length: 40 }, (_, at) => round(level(at), 1));
  const breachesOf = (level: (at: number) => number) => findBreaches(memory, levels(level));
  expect(breachesOf(() => 0.1 + 0.2)).toEqual([]);
  expect(breachesOf((at) => (at % 2 === 0 ? 0.5 : 0.11))).toEqual([]);
  expect(breachesOf(() => 0.31)).toEqual([{ first: 0, proved: 5, last: 39, isOver: false }]);
});

test("a limit on p95 allows a twentieth of the events beyond it", () => {
  const tail: Goal = { ...QUALITY, statistic: "p95", isMaximized: false, limit: 200 };
  const withSlow = (slow: number): TalliedRound[] => Array.from({ length: 40 }, () => round(slow, 100));
  expect(findBreaches(tail, withSlow(5))).toEqual([]);
  expect(findBreaches(tail, withSlow(8))).toMatchObject([{ first: 0, isOver: false }]);
});
