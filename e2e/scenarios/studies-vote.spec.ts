// A study's result is put to the vote: the page shows its way from the best trial through vote and probation.

import { expect } from "playwright/test";
import { axeFindings } from "../helpers/axe.ts";
import { test } from "../helpers/test.ts";
import { openPaused, seek } from "../helpers/virtual-time.ts";

test("from the best trial to the proposal and its votes", async ({ page }) => {
  await openPaused(page, "#/run/tune-together?seed=42&t=2");
  await expect(page.getByRole("button", { name: "Propose the best trial so far" })).toBeVisible();
  await seek(page, 10);
  await expect(page.locator(".topic-outcome")).toContainText(/learning rate.*momentum/i);
  await expect(page.locator(".topic-outcome")).toContainText(/accepted/i);
  expect(await axeFindings(page)).toEqual([]);
});
