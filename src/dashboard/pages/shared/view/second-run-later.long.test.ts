// The cards against raw events and a second run: every pair of faults, 15 seconds apart.

import { expect, test } from "vitest";
import { checkPair, pairs } from "#scenarios/platform/testkit/second-run.ts";

test.each(pairs())("%s, and %s 15 seconds later", (first, second) => {
  expect(checkPair(first, second, 15).at(-1)).not.toMatch(/during|too early/);
});
