// The cards against raw events and a second run: every fault of the Overview alone, and every pair one second apart.

import { expect, test } from "vitest";
import { checkPair, checkStory, faultTitles, pairs } from "#scenarios/platform/testkit/second-run.ts";

test.each(faultTitles())("“%s” alone", (title) => {
  const cards = checkStory([[new RegExp(`^${title}$`), 0]], 24);
  expect(cards).toHaveLength(3);
  // On slow machines the agents have not met the objective by then, and the card has to say so.
  if (title === "Slow the machines")
    expect(cards[2]).toMatch(/^Nothing has fixed it\. \d+ answers came late/);
  else expect(cards[2]).not.toMatch(/Not fixed|Nothing has fixed|too early/);
});

test.each(pairs())("%s, and %s one second later", (first, second) => {
  expect(checkPair(first, second, 1).at(-1)).not.toMatch(/during|too early/);
});
