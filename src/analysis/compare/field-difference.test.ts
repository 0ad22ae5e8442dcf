// The differing field is named however deep it lies in the payload.
import { expect, test } from "vitest";
import { firstFieldDifference } from "./field-difference.ts";

test("a field beyond the point at which rows are cut off", () => {
  const payload = (rate: number) => ["start", { padding: "x".repeat(500), specs: [{ rate }] }];
  expect(firstFieldDifference(payload(0.1), payload(0.2))).toEqual({
    path: "payload[1].specs[0].rate",
    a: "0.1",
    b: "0.2",
  });
  expect(firstFieldDifference(payload(0.1), payload(0.1))).toBeUndefined();
});

test("typed arrays, and a field that only one side has", () => {
  expect(firstFieldDifference(Float32Array.of(1, 2), Float32Array.of(1, 3))).toEqual({
    path: "payload[1]",
    a: "2",
    b: "3",
  });
  expect(firstFieldDifference({}, { extra: 1 })).toEqual({ path: "payload.extra", a: "missing", b: "1" });
});
