import { expect, test } from "vitest";
import { NO_INTEREST_STATE, NO_TUNING } from "../model/index.ts";
import { LATENCY, windowsOf } from "../testkit/index.ts";
import { areLimitsKnown, limitNews } from "./limits.ts";

const LOOP = { interests: [{ id: "speed", goal: LATENCY, limit: 100 }] };
const knowing = (pastLimit) => ({ ...NO_TUNING, interests: { ...NO_INTEREST_STATE, pastLimit } });

test.each([
  ["a level within the limit", 90, [], true],
  ["no level yet", {}, [], false],
  ["an excess that the log does not have yet", 130, [], false],
  ["the end of an excess that the log still has", 90, ["speed"], false],
  ["an excess that it has", 130, ["speed"], true],
])("are the limits known after %s?", (_, level, pastLimit, isKnown) => {
  expect(areLimitsKnown(LOOP, knowing(pastLimit), windowsOf(1, level))).toBe(isKnown);
});

test.each([
  ["a large excess counts at once", 130, 90, [], ["speed"]],
  ["a small and brief one does not", 103, 95, [], undefined],
  ["a small one counts if it lasts", 103, 104, [], ["speed"]],
  ["an excess that is over does not begin to count", 90, 130, [], undefined],
  ["a dip within the noise does not end an excess", 99.5, 104, ["speed"], undefined],
  ["a clear recovery does", 90, 104, ["speed"], []],
])("%s", (_, recent, all, pastLimit, news) => {
  const levels = { recent: windowsOf(4, recent), all: windowsOf(24, all) };
  expect(limitNews(LOOP, knowing(pastLimit), levels)?.pastLimit).toEqual(news);
});
