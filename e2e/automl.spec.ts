// The Pipelines page: a click varies a pipeline, and the search ends with a test score beside that of random search.

import { expect, test } from "playwright/test";
import { axeFindings } from "./axe.ts";
import { openDetails, openPage } from "./page.ts";

test("a search by auction varies the chosen pipeline, and ends with a test score", async ({ page }) => {
  test.slow();
  const SLOW = { timeout: 60_000 };
  await openPage(
    page,
    "#/run/automl?set=selection:auction;searchStrategy:evolution;randomBaseline:true;holdTest:true;rounds:2;phaseMs:400",
  );
  await expect(page.getByRole("button", { name: "Vary the pipeline of round 2" })).toBeVisible(SLOW);
  await page.getByRole("button", { name: "Vary the pipeline of round 1" }).press("Enter");
  await expect(page.getByRole("button", { name: "Vary the pipeline of round 3" })).toBeVisible(SLOW);
  await page.getByRole("button", { name: "Score on the test rows" }).press("Enter");
  await expect(page.locator(".topic-outcome")).toContainText(/on 300 test rows .* Random search/, SLOW);
  await openDetails(page, "Rounds and their proposals");
  await expect(page.getByText(/Second-price auction, sold for \d+/)).toBeVisible();
  expect(await axeFindings(page)).toEqual([]);
});
