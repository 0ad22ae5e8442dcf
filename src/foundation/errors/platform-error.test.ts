import { expect, test } from "vitest";
import { type ErrorType, platformError, retryDelayUs } from "./index.ts";

const noJitter = { drawBetween: (_purpose: string, low: number) => low };
const mostJitter = { drawBetween: (_purpose: string, _low: number, high: number) => high };

test.each<[ErrorType, (number | null)[]]>([
  ["range_error", [null, null, null, null]],
  ["service_crashed", [0, 1e6, 1e6, 1e6]],
  ["storage_failed", [1e6, 1e6, 1e6, 1e6]],
  ["service_not_found", [1e6, 2e6, 16e6, 30e6]],
])("the retry delays of %s", (type, delaysUs) => {
  expect([0, 1, 4, 99].map((attempt) => retryDelayUs(noJitter, platformError(type, ""), attempt))).toEqual(
    delaysUs,
  );
});

test("jitter takes at most a fifth off", () => {
  expect(retryDelayUs(mostJitter, platformError("service_not_found", ""), 1)).toBe(1.6e6);
});
