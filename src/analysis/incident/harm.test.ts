// Periods of harm, their cost, and the moment that a rewind goes to.

import { expect, test } from "vitest";
import { findHarms, isOverAt, measureImpact, notableSinceUs } from "./harm.ts";

/** The failures of each second, of 1,000 requests. "late" is a second without any that misses the objective. */
function clientsWith(...counts: readonly (number | "late")[]) {
  const seconds = counts.map((count, at) => ({
    atS: at + 1,
    sent: 1_000,
    ...(count === "late" ? { failed: 0, late: 90, p95Ms: 151 } : { failed: count, late: 0, p95Ms: 150 }),
  }));
  return { seconds, objectiveMs: 150 };
}

test.each([
  ["late answers prolong it", [0, 50, "late", 0], [], "1-3"],
  ["a relapse continues it", [50, 0, 0, 50], [], "0-4"],
  ["later harm is new", [50, 0, 0, 0, 50], [], "0-1,4-5"],
  ["so is harm after an action", [50, 0, 50], [2.5e6], "0-1,2-3"],
  ["an action within it does not end it", [50, 50, 50], [1.5e6], "0-3"],
  ["a stray failure does not reopen it", [50, 0, 1, 0], [], "0-1"],
])("a period of harm: %s", (_name, counts, actionsUs, spans) => {
  const harms = findHarms(clientsWith(...counts), actionsUs);
  expect(harms.map(({ fromUs, toUs }) => `${fromUs / 1e6}-${toUs / 1e6}`).join()).toBe(spans);
});

test("harm is over only once an unharmed second has been measured", () => {
  const isOver = (clients) => isOverAt(clients, findHarms(clients, [])[0], Infinity);
  expect([clientsWith(0, 50), clientsWith(0, 50, 0)].map(isOver)).toEqual([false, true]);
});

test("a blip is no incident of its own", () => {
  const sinceUs = (counts) => notableSinceUs(findHarms(clientsWith(...counts), [])[0]);
  expect([[4], ["late", "late"], ["late", "late", "late"], [0, 40]].map(sinceUs)).toEqual([
    undefined,
    undefined,
    3e6,
    2e6,
  ]);
});

test("one second whose answers are mostly late is an incident, although nothing failed", () => {
  const sinceUs = (late) => {
    const seconds = [{ atS: 1, sent: 100, succeeded: 100, failed: 0, late, p95Ms: 900 }];
    return notableSinceUs(findHarms({ seconds, objectiveMs: 150 }, [])[0]);
  };
  expect([50, 51].map(sinceUs)).toEqual([undefined, 1e6]);
});

test("the cost covers the whole period, and a rewind lands between the action and the cure", () => {
  const clients = clientsWith(900, 200, 400, 700, 0, 1);
  const window = { atUs: 1.2e6, sinceUs: 0, untilUs: Infinity, changedUs: 3.8e6 };
  const impact = measureImpact(clients, { ...window, harm: findHarms(clients, [])[0] });
  expect(impact).toMatchObject({ failed: 2_201, worstUs: 3e6 });
});
