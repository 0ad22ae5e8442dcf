import { expect, test } from "vitest";
import { formatScore } from "./data.ts";

test("a score is rounded as in the released runs, because its text is hashed", () => {
  expect([0.9999, 0.0001].map((score) => formatScore(score, {}))).toEqual(["100.0%", "0.0%"]);
});
