// The GenServer bottleneck: the queue visibly grows, and the first caller times out in second 30.

import { expect } from "playwright/test";
import { axeFindings } from "../helpers/axe.ts";
import { expectNarrated } from "../helpers/menus.ts";
import { openDetails, openPage, waitForRun } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";

test("the queue grows before anybody complains", async ({ page }) => {
  await openPage(page, "#/run/bottleneck?v=8&seed=42&t=31");
  await waitForRun(page, ({ nowUs, playing }) => nowUs === 31_000_000 && !playing);
  await expect(page.locator(".topic-outcome")).toContainText(/its mailbox holds 3.1\d\d calls/);
  await expectNarrated(page, /First call to counter timed out after 5\ss/);
  expect(await axeFindings(page)).toEqual([]);
  // The server's row opens it in the inspector.
  await openDetails(page, "Servers and charts");
  await page.getByRole("row", { name: /counter/ }).click();
  await expect(page.getByRole("complementary").getByText("counter").first()).toBeVisible();
});
