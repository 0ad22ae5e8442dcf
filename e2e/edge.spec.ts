// The Devices page: a device goes offline and catches up, and a smaller budget binds.

import { expect, test } from "playwright/test";
import { axeFindings } from "./axe.ts";
import { openDetails, openPage } from "./page.ts";

test.setTimeout(120_000);
const PATIENT = { timeout: 60_000 };

test("a device catches up after an outage, and cannot train with too little memory", async ({ page }) => {
  await openPage(page, "#/run/edge?speed=2&set=nodes:4;outages:0");
  const outcome = page.locator(".topic-outcome");
  await page.getByRole("button", { name: "Cut off n4 and change a setting" }).press("Enter");
  await expect(outcome).toContainText(/n4 has no link.* behind/, PATIENT);
  // The agent has to notice the outage, or there is nothing to catch up on.
  await expect(page.getByRole("figure")).toContainText(/has [1-9]\d* tasks? to upload/, PATIENT);
  await page.getByRole("button", { name: "Restore the link of n4" }).press("Enter");
  await openDetails(page, "accuracy and battery");
  await expect(page.getByRole("row").filter({ hasText: "agent_04" })).toContainText(
    /at \d+\ss, took/,
    PATIENT,
  );
  await openDetails(page, "Budgets");
  await page.getByLabel("Memory (kB)", { exact: true }).fill("20");
  await page.getByRole("button", { name: "Apply and restart" }).click();
  await expect(outcome).toContainText("n4 has too little memory to train", PATIENT);
  expect(await axeFindings(page)).toEqual([]);
});
