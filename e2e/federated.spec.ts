// The Federation page: an attack collapses the mean, and a robust rule withstands it.

import { expect, test } from "playwright/test";
import { axeFindings } from "./axe.ts";
import { openPage } from "./page.ts";

test("poisoned clients collapse the mean, and Multi-Krum learns under the same attack", async ({ page }) => {
  test.slow();
  await openPage(page, "#/run/federated");
  const outcome = page.locator(".topic-outcome");
  await expect(outcome).toContainText(/one model to [89]\d\.\d%/, { timeout: 60_000 });
  await page.getByRole("button", { name: "Poison agent_03" }).press("Enter");
  await expect(page.getByRole("button", { name: "Make agent_03 honest" })).toBeVisible({ timeout: 60_000 });
  await page.getByRole("button", { name: "Poison agent_02" }).press("Enter");
  await expect(outcome).toContainText(/so the model fell from/, { timeout: 60_000 });
  await page.getByRole("button", { name: "Start again with Multi-Krum" }).press("Enter");
  await expect(outcome).toContainText(/Multi-Krum rejected .* is at [89]\d\.\d%\. With the plain mean/, {
    timeout: 60_000,
  });
  expect(await axeFindings(page)).toEqual([]);
});
