// The registry debt: a switch under load by keyboard, a failover, and a fault of the legacy registry.

import { expect, type Page } from "playwright/test";
import { test } from "../helpers/test.ts";
import { advanceUntil, openPaused } from "../helpers/virtual-time.ts";

test.use({ viewport: { width: 1440, height: 900 } });

async function openRegistry(page: Page, stage: number): Promise<void> {
  await openPaused(page, `#/run/platform?seed=42&t=1&lens=registry&set=nodes:3;stage:${stage}`);
}

const card = (page: Page, name: string) => page.getByRole("region", { name, exact: true });

test("the backend is switched under a lookup storm, and a sick one is replaced", async ({ page }) => {
  await openRegistry(page, 4);
  await expect(card(page, "Backends")).toContainText("optimised");
  for (const name of ["Lookup storm", "Switch"])
    await page.getByRole("button", { name, exact: true }).press("Enter");
  await advanceUntil(card(page, "Backends"), { text: "optimised → partitioned", stepSeconds: 0.5 });
  await advanceUntil(card(page, "Test results"), { text: "0 failed, 0 stale, 0 entries lost" });
  await page.getByRole("button", { name: "Fail the backend" }).click();
  await advanceUntil(card(page, "Backends"), { text: "it refuses new entries", stepSeconds: 0.5 });
  await advanceUntil(card(page, "Backends").getByText("optimised", { exact: true }), { stepSeconds: 2 });
});

test("a drill reproduces a fault at stage 0", async ({ page }) => {
  await openRegistry(page, 0);
  await page.getByRole("button", { name: /^Take a service's name/ }).click();
  await advanceUntil(card(page, "Test results"), { text: "name different holders" });
});
