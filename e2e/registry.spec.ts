// The registry debt: a switch under load by keyboard, a failover, and a fault of the legacy registry.

import { expect, type Page, test } from "playwright/test";
import { openDetails, openPage, waitForRun } from "./page.ts";

test.use({ viewport: { width: 1440, height: 900 } });
test.setTimeout(180_000);
const SLOW = { timeout: 90_000 };

async function openRegistry(page: Page, stage: number): Promise<void> {
  await openPage(page, `#/run/platform?seed=42&speed=1&lens=registry&set=nodes:3;stage:${stage}`);
  await waitForRun(page, (run) => run.nowUs > 500_000);
  await openDetails(page, "Backends and test bench");
}

const card = (page: Page, name: string) => page.getByRole("region", { name, exact: true });

test("the backend is switched under a lookup storm, and a sick one is replaced", async ({ page }) => {
  await openRegistry(page, 4);
  await expect(card(page, "Backends")).toContainText("optimised");
  for (const name of ["Lookup storm", "Switch"])
    await page.getByRole("button", { name, exact: true }).press("Enter");
  await expect(card(page, "Backends")).toContainText("optimised → partitioned", SLOW);
  await expect(card(page, "Test results")).toContainText("0 failed, 0 stale, 0 entries lost", SLOW);
  await page.getByRole("button", { name: "Fail the backend" }).click();
  await expect(card(page, "Backends")).toContainText("it refuses new entries", SLOW);
  await expect(card(page, "Backends").getByText("optimised", { exact: true })).toHaveCount(1, SLOW);
});

test("a drill reproduces a fault at stage 0", async ({ page }) => {
  await openRegistry(page, 0);
  await page.getByRole("button", { name: "Try to take a service's name" }).click();
  await expect(page.locator(".topic-outcome")).toContainText("failed 1 of 1 drill", SLOW);
  await expect(card(page, "Test results")).toContainText("name different holders");
});
