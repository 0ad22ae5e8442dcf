import { expect, test } from "vitest";
import { ANSWERED, pulsesOf } from "../testkit/index.ts";
import { findBacklog, hasRisen, isAnyNodeLate, isLosing, poolPulses } from "./pulses.ts";

const USUAL = { load: 100, latencyUs: 20_000, share: 1, swing: 4 };
const since = (ticks, beat) => (age) => (age < ticks ? beat : {});
const onOneNode = (beat) => (_age, node) => (node === 0 ? beat : {});

test("pooled rates are per second and node", () => {
  expect(poolPulses(pulsesOf(2, () => ({ arrived: 30, answered: 20, ms: 50 })))).toEqual({
    load: 300,
    answered: 200,
    latencyUs: 50_000,
    arrived: 300,
    growth: 100,
  });
});

test.each([
  ["calm traffic", () => ({}), undefined],
  ["the first tick of a surge", since(1, { arrived: 100, answered: 20 }), 1_000],
  ["a surge that is answered", since(5, { arrived: 100 }), undefined],
  ["a slight overload that lasts", since(16, { answered: 8, ms: 60 }), 100],
  ["one step in the latency", (age) => ({ answered: age === 3 ? 4 : 10, ms: age <= 3 ? 80 : 20 }), undefined],
  ["answers that stop", since(1, { answered: 0 }), 100],
  ["one node that stops", onOneNode({ answered: 0 }), undefined],
  ["a queue that usually swings as much", since(16, { answered: 8, ms: 60 }), undefined, { swing: 2_000 }],
  ["answers that count batches", () => ({ answered: 2 }), undefined, { share: 0.2 }],
])("the load of the backlog in %s", (_what, beatAt, load, usual = {}) => {
  expect(findBacklog(pulsesOf(20, beatAt), { ...USUAL, ...usual }, false)?.load).toBe(load);
});

test("the capacity in the first tick of a surge allows for the answers that are still to come", () => {
  const pulses = pulsesOf(20, since(1, { arrived: 100, answered: 18 }));
  expect(findBacklog(pulses, USUAL, false).answered).toBeCloseTo(200);
});

test.each([
  ["a steep loss in one tick", since(1, { bad: 5 }), true],
  ["a slight loss in ten", (age, node) => ({ bad: Number((age + node) % 5 > 1) }), true],
  ["one bad request", (age, node) => ({ bad: Number(age + node === 0) }), false],
  ["a loss on one node", onOneNode({ bad: 10 }), false],
  ["a loss that is over", (age) => ({ bad: age < 2 ? 0 : 10 }), false],
])("most nodes are losing with %s", (_what, beatAt, expected) => {
  expect(isLosing([ANSWERED], pulsesOf(20, beatAt))).toBe(expected);
});

test.each([
  ["is slow and misses the SLO", { ms: 60, bad: 5 }, true],
  ["is very slow and queues requests", { ms: 100, answered: 6 }, true],
  ["is only slow", { ms: 100 }, false],
  ["only fails", { bad: 5 }, false],
])("a node is late if it %s", (_what, beat, expected) => {
  expect(isAnyNodeLate([ANSWERED], pulsesOf(20, onOneNode(beat)), USUAL)).toBe(expected);
});

test.each([
  [13, 1, false],
  [13, 10, true],
  [11, 100, false],
])("%i arrivals in place of 10, for %i ticks, are a rise: %s", (arrived, ticks, expected) => {
  expect(hasRisen(poolPulses(pulsesOf(ticks, () => ({ arrived }))), USUAL)).toBe(expected);
});
