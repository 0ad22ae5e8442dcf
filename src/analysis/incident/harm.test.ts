// Periods of harm: who counts each, when a result is final, and the moment that a rewind goes to.

import { expect, test } from "vitest";
import { isOver, measureImpact, notableSinceUs } from "./harm.ts";
import { divideHarm } from "./periods.ts";

/**
 * The failures of each second, of 1,000 requests. "late" is a second without any that misses the objective. In a "full" one,
 * requests pile up although nobody is harmed yet.
 */
function clientsWith(...counts: readonly (number | "late" | "full")[]) {
  const seconds = counts.map((count, at) => {
    const failed = typeof count === "number" ? count : 0;
    const capacity = count === "full" ? 600 : 2_000;
    return {
      ...{ atS: at + 1, sent: 1_000, succeeded: Math.min(capacity, 1_000 - failed), failed },
      ...{ capacity, agreedCapacity: capacity },
      ...(count === "late" ? { late: 90, p95Ms: 151 } : { late: 0, p95Ms: 150 }),
    };
  });
  return { seconds, objectiveMs: 150 };
}

const action = (name: string, atS: number, more = {}) => ({
  ...{ name, atUs: atS * 1e6, doneUs: atS * 1e6, endedUs: Infinity, affectsClients: true, isSurge: false },
  ...more,
});
const surge = (atS: number) => action("surge", atS, { isSurge: true });
const kill = (atS: number) => action("kill", atS, { affectsClients: false });
const crash = (atS: number, doneS: number) => action("crash", atS, { doneUs: doneS * 1e6 });
const divide = (counts, actions = []) => divideHarm(clientsWith(...counts), actions, counts.length * 1e6);

test.each([
  ["late answers prolong it", [0, 50, "late", 0], [], "1-3"],
  ["harm that returns after a result is a new period", [50, 0, 50], [surge(0)], "0-1 surge,2-3"],
  ["harm that is too small to tell continues", ["late", 0, 0, "late"], [], "0-4"],
  ["but not for ever", ["late", 0, 0, 0, "late"], [], "0-1,4-5"],
  [
    "a few late answers are not the cost of the surge after them",
    ["late", 50, 0],
    [surge(1.2)],
    "0-1,1-2 surge",
  ],
  ["a killed agent counts none", [0, 50, 0], [kill(1.1)], "1-2"],
  ["a later action does not take it over", [50, 50, 50, 0], [surge(0), crash(1.5, 2)], "0-3 surge"],
  ["a surge comes before a newer fault", [0, 50, 0], [surge(1.1), crash(1.5, 2)], "1-2 surge"],
  [
    "a fault comes before its cure",
    [0, 50, 0],
    [crash(0, 3), action("cure", 1, { isCure: true })],
    "1-2 crash",
  ],
  ["a surge counts harm that comes late", [...Array(9).fill("full"), 50, 0], [surge(0)], "9-10 surge"],
  ["but not after the capacity has sufficed", ["full", 0, 50, 0], [surge(0)], "2-3"],
  ["a crash counts harm until its repair", [0, 0, 0, 0, 0, 0, 50, 0], [crash(0, 6.5)], "6-7"],
  ["and harm that began before its repair", [0, 0, 0, 0, 0, 0, 50, 0], [crash(0, 7.5)], "6-7 crash"],
  [
    "packet loss waits for its first harm only",
    [0, 0, 0, 50, 0, 50],
    [action("loss", 0, { watchedUntilUs: Infinity })],
    "3-4 loss,5-6",
  ],
])("a period of harm: %s", (_name, counts, actions, expected) => {
  const spans = divide(counts, actions).periods.map(({ fromUs, toUs, owner }) =>
    `${fromUs / 1e6}-${toUs / 1e6} ${owner?.name ?? ""}`.trim(),
  );
  expect(spans.join()).toBe(expected);
});

test("a result is final after the repair and an unharmed second, and later seconds do not move it", () => {
  const actions = [surge(0), kill(0.5), crash(0.7, 4.2)];
  const settledS = (counts) => actions.map((one) => divide(counts, actions).settledUs.get(one) / 1e6 || null);
  expect(settledS([50, 50])).toEqual([null, 2, null]);
  expect(settledS([50, 50, "full"])).toEqual([null, 2, null]);
  expect(settledS([50, 50, "full", 0, 0])).toEqual([4, 2, 4.2]);
  expect(settledS([50, 50, "full", 0, 50, 50])).toEqual([4, 2, 4.2]);
});

test("without a capacity, a surge is open while requests pile up", () => {
  const clients = clientsWith("full", "full", 0);
  const seconds = clients.seconds.map((one) => ({ ...one, capacity: null, agreedCapacity: null }));
  expect([...divideHarm({ ...clients, seconds }, [surge(0)], 3e6).settledUs.values()]).toEqual([3e6]);
});

test("harm is over only once an unharmed second has been measured", () => {
  const isOverWith = (counts) => isOver(clientsWith(...counts), divide(counts).periods[0]);
  expect([isOverWith([0, 50]), isOverWith([0, 50, 0])]).toEqual([false, true]);
});

test("a blip is no incident of its own", () => {
  const sinceUs = (counts) => notableSinceUs(divide(counts).periods[0]);
  expect([[4], ["late", "late"], ["late", "late", "late"], [0, 40]].map(sinceUs)).toEqual([
    undefined,
    undefined,
    3e6,
    2e6,
  ]);
});

const loss = action("loss", 0, { watchedUntilUs: Infinity });

test.each([
  ["is told as the first harm of a surge", [0, 0, "late", 0, "late"], surge(0), [3e6, undefined]],
  ["is not told after the surge has its cost", [50, 0, "late"], surge(0), [1e6, undefined]],
  ["is not told after the surge has ended", [0, 0, "late"], { ...surge(0), endedUs: 1e6 }, [undefined]],
  ["is told if a request fails under packet loss", [50, 0, 1, 0, "late"], loss, [1e6, 3e6, undefined]],
  ["is not told after a crash has been repaired", [0, 0, 1], crash(0, 1), [undefined]],
])("a blip %s", (_name, counts, fault, expected) => {
  expect(divide(counts, [fault]).periods.map(({ notableUs }) => notableUs)).toEqual(expected);
});

test("one second whose answers are mostly late is an incident, although nothing failed", () => {
  const sinceUs = (late) =>
    notableSinceUs({ seconds: [{ atS: 1, sent: 100, succeeded: 100, failed: 0, late, p95Ms: 900 }] });
  expect([50, 51].map(sinceUs)).toEqual([undefined, 1e6]);
});

test("the cost covers the whole period, and a rewind lands between the action and the cure", () => {
  const counts = [900, 200, 400, 700, 0];
  const window = { atUs: 1.2e6, settledUs: 5e6, changed: [3.8e6, Infinity], harms: divide(counts).periods };
  expect(measureImpact(clientsWith(...counts), window)).toMatchObject({ failed: 2_200, worstUs: 3e6 });
});

test("the capacity after a change is not read from the time of a later value", () => {
  const capacityUntil = (toUs) =>
    measureImpact(clientsWith(0, 0, 0), { atUs: 0, settledUs: 1e6, harms: [], changed: [1e6, toUs] })
      .capacityAfter;
  expect([2.5e6, 1.9e6].map(capacityUntil)).toEqual([2_000, null]);
});
