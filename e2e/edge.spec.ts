// The Devices page: a device goes offline and catches up, and a smaller budget binds.

import { expect, test } from "playwright/test";
import { axeFindings } from "./axe.ts";
import { openPage } from "./page.ts";

test.setTimeout(120_000);
const PATIENT = { timeout: 60_000 };

test("a device catches up after an outage, and cannot train with too little memory", async ({ page }) => {
  await openPage(page, "#/run/edge?speed=2&set=nodes:4;outages:0");
  const row = page.getByRole("row").filter({ hasText: "agent_04" });
  await page.getByRole("button", { name: "Take offline" }).press("Enter");
  await expect(row).toContainText(/offline.*no link/, PATIENT);
  // The agent has to notice the outage, or there is nothing to catch up on.
  await expect(page.getByText(/^[1-9]\d* not yet shared$/)).toBeVisible(PATIENT);
  await page.getByRole("button", { name: "Bring online" }).press("Enter");
  await expect(page.getByRole("list", { name: "Summary" })).toContainText("slowest of the latest", PATIENT);
  await expect(row).toContainText(/at \d+\ss, took/);
  await page.getByLabel("Memory (kB)", { exact: true }).fill("20");
  await page.getByRole("button", { name: "Apply and restart" }).click();
  await expect(page.getByText("1 cannot train: low memory")).toBeVisible(PATIENT);
  expect(await axeFindings(page)).toEqual([]);
});
