// How reliably the platform learns. The sample is fixed: fresh seeds would now and then miss twice by chance.

import { expect, test } from "vitest";
import { missesAmong } from "../testkit/team-accuracy.ts";

test("in at least 19 of 20 seeds the team reaches 93% within 60 s and beats the control", () => {
  const misses = missesAmong(Array.from({ length: 20 }, (_, i) => i + 1));
  expect(misses.length, misses.join("\n")).toBeLessThanOrEqual(1);
}, 900_000);
