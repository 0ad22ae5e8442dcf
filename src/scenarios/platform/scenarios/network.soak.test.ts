// The landing page's team against its well-tuned learner, on the sample of seeds in docs/benchmarks.md.

import { expect, test } from "vitest";
import { gapOf, LANDING_SEED } from "../testkit/team-accuracy.ts";

test("the team ends within a point of the tuned learner on average, and within 1.5 on every seed", () => {
  const gaps = [LANDING_SEED, 1, 2, 3, 4, 5, 6, 7, 8, 9].map(gapOf);
  expect(Math.max(...gaps), `gaps ${gaps}`).toBeLessThan(1.5);
  expect(gaps.reduce((sum, gap) => sum + gap) / gaps.length, `gaps ${gaps}`).toBeLessThan(1);
}, 900_000);
