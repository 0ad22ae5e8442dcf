// The suggested change wins its vote, does harm, and is rolled back on probation.

import { expect } from "playwright/test";
import { axeFindings } from "../helpers/axe.ts";
import { test } from "../helpers/test.ts";
import { openPaused, pressToPlay, seek } from "../helpers/virtual-time.ts";

test("the probation takes back what the agents had agreed on, and the page says so", async ({ page }) => {
  await openPaused(page, "#/run/variable-rollback");
  await pressToPlay(page.getByRole("button", { name: "Propose a risky change" }));
  await seek(page, 6);
  await expect(page.locator(".topic-outcome")).toContainText(/rolled back/i);
  await expect(page.getByText(/^Accepted after \d+\sms: \d+ for.*Now rolled back\.$/)).toBeVisible();
  expect(await axeFindings(page)).toEqual([]);
});
