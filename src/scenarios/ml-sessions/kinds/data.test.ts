import { expect, test } from "vitest";
import { formatScore } from "./data.ts";

test("a score is never rounded to all or nothing", () => {
  expect([0.9999, 0.0001].map((score) => formatScore(score, {}))).toEqual(["99.9%", "0.1%"]);
});
