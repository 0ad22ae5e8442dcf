// The Memory page: retrievals, and the way of a memory out of one run and into the next.

import { readFileSync } from "node:fs";
import { expect, test } from "playwright/test";
import { axeFindings } from "./axe.ts";
import { openDetails, openPage } from "./page.ts";

test("a memory is exported and imported, and a bad file leaves the run alone", async ({ page }) => {
  test.slow();
  await openPage(page, "#/run/agent-memory");
  await openDetails(page, "Lookups before trials and votes");
  await openDetails(page, "Restart, import and export");
  const retrieved = page.getByRole("region", { name: "What was retrieved" });
  await expect(retrieved).toContainText("Pooled with", { timeout: 60_000 });
  expect(await axeFindings(page)).toEqual([]);

  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Export the memory" }).press("Enter");
  const buffer = readFileSync(await (await download).path());
  const file = { name: "team.json", mimeType: "application/json" };
  await page.getByLabel("Memory file").setInputFiles({ ...file, buffer: buffer.subarray(0, 99) });
  await expect(page.getByRole("alert").filter({ hasText: "team.json" })).toContainText("not valid JSON");
  await page.getByLabel("Memory file").setInputFiles({ ...file, buffer });
  await expect(page.getByText("started from team.json")).toBeVisible({ timeout: 30_000 });

  await page.getByRole("button", { name: "Restart without memory" }).press("Enter");
  await expect(page.getByText("Previous run: with imported memory").first()).toBeVisible({ timeout: 30_000 });
  await page.getByRole("button", { name: "Compare with no memory" }).press("Enter");
  await expect(page.locator(".topic-outcome")).toContainText(/memory cut \d+ trials|Memory saved nothing/, {
    timeout: 60_000,
  });
});
