// The Federation page: an attack collapses the mean, and a robust rule withstands it.

import { expect, test } from "playwright/test";
import { axeFindings } from "./axe.ts";
import { openPage } from "./page.ts";

test("a live attack collapses the mean, and Multi-Krum learns under the same attack", async ({ page }) => {
  test.slow();
  await openPage(page, "#/run/federated");
  const accuracy = page
    .getByRole("listitem")
    .filter({ hasText: "Global model accuracy" })
    .locator(".stat-value");
  await expect(accuracy).toHaveText(/^[89]\d\.\d%$/, { timeout: 60_000 });
  await page.getByLabel("Poisoned agents").fill("2");
  await page.keyboard.press("Enter");
  await expect(accuracy).toHaveText(/^[12]?\d\.\d%$/, { timeout: 60_000 });
  await page.getByRole("button", { name: "2 poisoned, Multi-Krum" }).press("Enter");
  await expect(accuracy).toHaveText(/^[89]\d\.\d%$/, { timeout: 60_000 });
  await expect(
    page.getByText(/Previous run: 0 poisoned, mean \(from \d+ s: 2 poisoned, mean\)/).first(),
  ).toBeVisible();
  expect(await axeFindings(page)).toEqual([]);
});
