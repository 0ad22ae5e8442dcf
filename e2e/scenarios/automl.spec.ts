// The Pipelines page: a click varies a pipeline, and the search ends with a test score beside that of random search.

import { expect } from "playwright/test";
import { axeFindings } from "../helpers/axe.ts";
import { openDetails } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";
import { tryTopic } from "../helpers/topic.ts";
import { advanceUntil, openPaused } from "../helpers/virtual-time.ts";

test("a search by auction varies the chosen pipeline, and ends with a test score", async ({ page }) => {
  await tryTopic(page, "automl");

  await openPaused(
    page,
    "#/run/automl?set=selection:auction;searchStrategy:evolution;randomBaseline:true;holdTest:true;rounds:2;phaseMs:400",
  );
  await advanceUntil(page.getByRole("button", { name: "Vary the pipeline of round 2" }), { stepSeconds: 2 });
  await page.getByRole("button", { name: "Vary the pipeline of round 1" }).press("Enter");
  await advanceUntil(page.getByRole("button", { name: "Vary the pipeline of round 3" }), { stepSeconds: 2 });
  await page.getByRole("button", { name: "Score on the test rows" }).press("Enter");
  await advanceUntil(page.locator(".topic-outcome"), {
    text: /on 300 test rows .* Random search/,
    stepSeconds: 2,
  });
  await openDetails(page, "Rounds and their proposals");
  await expect(page.getByText(/Second-price auction, sold for \d+/)).toBeVisible();
  expect(await axeFindings(page)).toEqual([]);
});
