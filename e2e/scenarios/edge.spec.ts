// The Devices page: a device goes offline and catches up, and a smaller budget binds.

import { expect } from "playwright/test";
import { axeFindings } from "../helpers/axe.ts";
import { openDetails } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";
import { tryTopic } from "../helpers/topic.ts";
import { advanceUntil, openPaused, pressToPlay } from "../helpers/virtual-time.ts";

test("a device catches up after an outage, and cannot train with too little memory", async ({ page }) => {
  await tryTopic(page, "edge");

  await openPaused(page, "#/run/edge?t=2&set=nodes:4;outages:0");
  const outcome = page.locator(".topic-outcome");
  await pressToPlay(page.getByRole("button", { name: "Cut off n4 and change a setting" }));
  await advanceUntil(outcome, { text: /n4 has no link.* behind/ });
  expect(await page.locator(".topic-bar").textContent()).not.toMatch(/n4\sis cut off/);
  // The agent has to notice the outage, or there is nothing to catch up on.
  await advanceUntil(page.getByRole("figure"), { text: /has [1-9]\d* tasks? to upload/ });
  await page.getByRole("button", { name: "Restore the link of n4" }).press("Enter");
  await openDetails(page, "Agents and their budgets");
  await advanceUntil(page.getByRole("row").filter({ hasText: "agent_04" }), {
    text: /took \d/,
    stepSeconds: 2,
  });
  await openPaused(page, "#/run/edge?set=nodes:4;outages:0;memoryKilobytes:20");
  await advanceUntil(outcome, { text: "n4 has too little memory to train" });
  expect(await axeFindings(page)).toEqual([]);
});
