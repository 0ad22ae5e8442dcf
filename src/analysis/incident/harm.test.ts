// Periods of harm: how they form, when a result is final, and the moment that a rewind goes to.

import { expect, test } from "vitest";
import { findPeriods, findSettledUs, isOver, notableSinceUs } from "./harm.ts";
import { readImpact } from "./impact.ts";
import { findLoadChange } from "./measured-causes.ts";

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
      ...(count === "late" ? { late: 200, p95Ms: 151 } : { late: 0, p95Ms: 150 }),
    };
  });
  return { seconds, objectiveMs: 150 };
}

const action = (atS: number, more = {}) => ({
  atUs: atS * 1e6,
  doneUs: atS * 1e6,
  affectsClients: true,
  ...more,
});
const settledS = (counts, one) => findSettledUs(clientsWith(...counts), one, counts.length * 1e6) / 1e6;
const impactOf = (counts, span, proposals = []) =>
  readImpact({ clients: clientsWith(...counts), proposals }, span);

test.each([
  ["late answers prolong it", [0, 50, "late", 0], "1-3"],
  ["harm that returns is a new period", [50, 0, 50], "0-1,2-3"],
  ["harm that is too small to tell continues", ["late", 0, 0, "late"], "0-4"],
  ["but not for ever", ["late", 0, 0, 0, "late"], "0-1,4-5"],
])("a period of harm: %s", (_name, counts, expected) => {
  const spans = findPeriods(clientsWith(...counts)).map(
    ({ fromUs, toUs }) => `${fromUs / 1e6}-${toUs / 1e6}`,
  );
  expect(spans.join()).toBe(expected);
});

test("a result is final after the repair and an unharmed second, and later seconds do not move it", () => {
  const actions = [action(0), action(0.5, { affectsClients: false }), action(0.7, { doneUs: 4.2e6 })];
  const allS = (counts) => actions.map((one) => settledS(counts, one));
  expect(allS([50, 50])).toEqual([Infinity, 2, Infinity]);
  expect(allS([50, 50, "full"])).toEqual([Infinity, 2, Infinity]);
  expect(allS([50, 50, "full", 0, 0])).toEqual([4, 2, 4.2]);
  expect(allS([50, 50, "full", 0, 50, 50])).toEqual([4, 2, 4.2]);
});

test("packet loss waits for its first harm only", () => {
  const loss = action(0, { watchedUntilUs: Infinity });
  expect([settledS([0, 0, 0], loss), settledS([0, 0, 0, 50, 0, 50], loss)]).toEqual([Infinity, 5]);
});

test("without a capacity, a surge is open while requests pile up", () => {
  const clients = clientsWith("full", "full", 0);
  const seconds = clients.seconds.map((one) => ({ ...one, capacity: null, agreedCapacity: null }));
  expect(findSettledUs({ ...clients, seconds }, action(0), 3e6)).toBe(3e6);
});

test("harm is over only once an unharmed second has been measured", () => {
  const isOverWith = (clients) => isOver(clients, findPeriods(clients)[0]);
  expect([clientsWith(0, 50), clientsWith(0, 50, 0)].map(isOverWith)).toEqual([false, true]);
});

test("a blip is no incident of its own", () => {
  const sinceUs = (counts) => findPeriods(clientsWith(...counts))[0].notableUs;
  expect([[4], ["late", "late"], ["late", "late", "late"], [0, 40]].map(sinceUs)).toEqual([
    undefined,
    undefined,
    3e6,
    2e6,
  ]);
});

test("harm that begins after the result belongs to the fault for as long as that stands", () => {
  const counts = [50, 0, 0, 7, "late", 0, 9];
  expect(impactOf(counts, { atUs: 0, settledUs: 2e6, overUs: 6e6 })).toMatchObject({
    ...{ failed: 50, harmEndUs: 1e6, harmNow: null },
    later: { failed: 7, late: 200, lastUs: 5e6 },
  });
  expect(impactOf(counts, { atUs: 0, settledUs: 2e6, overUs: Infinity }).harmNow).toBe("failures");
});

test("late answers just before an action are not its cost, and a killed agent has none", () => {
  expect(impactOf(["late", 50, 0], { atUs: 1.2e6, settledUs: 3e6 })).toMatchObject({ failed: 50, late: 0 });
  expect(impactOf([0, 50, 0], { atUs: 1.1e6, settledUs: 3e6, isBystander: true })).toMatchObject({
    failed: 0,
    harmedSeconds: 0,
  });
});

test("one second whose answers are mostly late is an incident, although nothing failed", () => {
  const sinceUs = (late) =>
    notableSinceUs({ seconds: [{ atS: 1, sent: 100, succeeded: 100, failed: 0, late, p95Ms: 900 }] });
  expect([50, 51].map(sinceUs)).toEqual([undefined, 1e6]);
});

test("a rewind lands between the action and the cure", () => {
  const span = { atUs: 1.2e6, settledUs: 5e6, changedUs: 3.8e6 };
  expect(impactOf([900, 200, 400, 700, 0], span)).toMatchObject({ failed: 1_300, worstUs: 3e6 });
});

test("the capacity after a change is not read from the time of a later value", () => {
  const capacityUntil = (rolledBackUs) =>
    impactOf([0, 0, 0], { atUs: 0, settledUs: 1e6, changedUs: 1e6 }, [
      { source: "live", activeUs: 1e6, rolledBackUs },
    ]).capacityAfter;
  expect([2.5e6, 1.9e6].map(capacityUntil)).toEqual([2_000, null]);
});

test("a capacity is not told if the clients got over twice as many answers for three seconds", () => {
  const toldWith = (capacity, last) => {
    const { seconds, objectiveMs } = clientsWith(0, 0, 0, 0, 0, 0, last);
    const clients = {
      objectiveMs,
      seconds: seconds.map((one) => ({ ...one, capacity, agreedCapacity: capacity })),
    };
    return readImpact({ clients, proposals: [] }, { atUs: 4e6, settledUs: 6e6 }).capacityBefore;
  };
  expect([toldWith(500, 0), toldWith(499, 0), toldWith(499, 100)]).toEqual([500, null, 499]);
});

test.each([
  ["only two seconds have passed", [0, 0], 499],
  ["a second in between agrees with it", [0, 100, 0, 0], 499],
  ["only a fourth second agrees with it", [0, 0, 0, 100], null],
  ["the gauge has risen since", [0, 0, 0], 499, 2_000],
])(
  "a low capacity is doubted only by the first three seconds: %s",
  (_name, counts, expected, later = 499) => {
    const { seconds, objectiveMs } = clientsWith(0, 0, 0, 0, ...counts);
    const clients = {
      objectiveMs,
      seconds: seconds.map((one) => ({ ...one, capacity: one.atS > 4 ? later : 499, agreedCapacity: 499 })),
    };
    expect(readImpact({ clients, proposals: [] }, { atUs: 4e6, settledUs: 6e6 }).capacityBefore).toBe(
      expected,
    );
  },
);

test.each([
  ["slight misses within a met objective are no harm", [20, 30, 70, 20, 10, 90, 30, 60], []],
  ["a large miss is harm, and so is a slight one just after it", [20, 30, 300, 70, 10], [3, 4]],
  ["slight misses are harm once their period misses the objective", [20, 70, 70, 70], [3, 4]],
])("%s", (_name, counts, harmedS) => {
  const { seconds, objectiveMs } = clientsWith(...counts.map(() => 0));
  const late = seconds.map((one, at) => ({ ...one, late: counts[at], p95Ms: counts[at] > 50 ? 160 : 140 }));
  const periods = findPeriods({ seconds: late, objectiveMs });
  expect(periods.flatMap((one) => one.seconds.map(({ atS }) => atS))).toEqual(harmedS);
});

test("the change of the load is the newest one, and its rate is one that was sent", () => {
  const changeIn = (...rates: readonly number[]) =>
    findLoadChange(
      rates.map((sent, at) => ({ atS: at + 1, sent })),
      0,
      Infinity,
    );
  expect(changeIn(1_000, 1_000, 1_000, 45, 45, 45, 196, 196, 196)).toMatchObject({
    fromPerSecond: 45,
    toPerSecond: 196,
  });
  expect(changeIn(45, 45, 45, 45, 45, 196, 196)).toMatchObject({ fromPerSecond: 45, toPerSecond: 196 });
  expect(changeIn(200, 200, 200, 200, 50, 50, 50)).toMatchObject({ fromPerSecond: 200, toPerSecond: 50 });
  expect(changeIn(1_000, 1_000, 1_000, 200, 200, 90, 200, 200, 200)).toBeUndefined();
  expect(changeIn(100, 110, 95, 105, 90, 100)).toBeUndefined();
});

test("the cost has the late answers of a second that lies between harmed ones", () => {
  const { seconds, objectiveMs } = clientsWith(0, "late", 0, "late", 0, "late", 0);
  const clients = { objectiveMs, seconds: seconds.map((one) => ({ ...one, late: one.late || 4 })) };
  expect(readImpact({ clients, proposals: [] }, { atUs: 0, settledUs: 5e6, overUs: Infinity })).toMatchObject(
    {
      ...{ late: 404, harmedSeconds: 2 },
      later: { late: 204 },
    },
  );
});
