// The Regions page: the map takes a region down, tables are checked and travel in the link, and placements are measured in workers.

import { expect } from "playwright/test";
import { axeFindings } from "../helpers/axe.ts";
import { openDetails } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";
import { tryTopic } from "../helpers/topic.ts";
import { advanceUntil, openPaused } from "../helpers/virtual-time.ts";

test("edited prices survive a reload and reach the comparison", async ({ page }) => {
  await tryTopic(page, "multi-region");

  await openPaused(page, "#/run/multi-region?t=2&set=nodes:3;taskEveryMs:3000");
  await page
    .getByRole("figure")
    .getByRole("button", { name: "Take down Virginia", exact: true })
    .press("Enter");
  await advanceUntil(page.locator(".topic-outcome"), { text: "no write can commit" });
  await openDetails(page, "price tables");
  const prices = page.getByRole("textbox", { name: /^Prices/ });
  const apply = page.getByRole("button", { name: "Apply and restart" });
  const table = await prices.inputValue();
  await prices.fill(table.replace("0.04", "cheap"));
  await apply.click();
  await expect(page.getByRole("alert").filter({ hasText: "prices, row 1" })).toContainText(
    '"cheap" is not a number',
  );
  await prices.fill(table.replace("0.04", "7"));
  await apply.click();
  await expect(page).toHaveURL(/prices/);
  await page.reload();
  await openDetails(page, "price tables");
  await openDetails(page, "availability and cost");
  await expect(prices).toHaveValue(/^virginia 7 /);
  await page.getByRole("button", { name: "Measure", exact: true }).press("Enter");
  await expect(page.getByText("4 of 4 measured")).toBeVisible();
  await expect(page.getByRole("row").filter({ hasText: "One zone" })).toContainText("21.0");
  expect(await axeFindings(page)).toEqual([]);
});
