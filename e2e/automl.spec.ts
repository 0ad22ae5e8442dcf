// The Pipelines page: a search by auction runs to its test score.

import { expect, test } from "playwright/test";
import { axeFindings } from "./axe.ts";
import { openPage } from "./page.ts";

test("a search by auction ends with a test score", async ({ page }) => {
  test.slow();
  await openPage(page, "#/run/automl");
  await page.getByRole("button", { name: "Restart with an auction" }).press("Enter");
  await expect(page.getByText(/Second-price auction, sold for \d+/)).toBeVisible({ timeout: 60_000 });
  await expect(page.getByRole("listitem").filter({ hasText: "Test accuracy" })).toContainText(/9\d\.\d%/, {
    timeout: 90_000,
  });
  expect(await axeFindings(page)).toEqual([]);
});
