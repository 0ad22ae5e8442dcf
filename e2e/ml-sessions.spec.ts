// The ML sessions page by keyboard: a session is started, and shows its steps, its answer and the check.

import { expect, type Page, test } from "playwright/test";
import { axeFindings } from "./axe.ts";
import { openDetails, openPage } from "./page.ts";

test.use({ viewport: { width: 1440, height: 900 } });
test.setTimeout(180_000);
const SLOW = { timeout: 90_000 };

async function startToolWorkflow(page: Page): Promise<void> {
  await openDetails(page, "All sessions");
  await page.getByLabel("Kind of session").selectOption("Tool workflow");
  await page.getByRole("button", { name: "Start", exact: true }).press("Enter");
}

test("a user starts a tool workflow, a tournament and an ensemble", async ({ page }) => {
  await openPage(page, "#/run/ml-sessions?seed=1&speed=1&set=demoSessions:0;trialEveryTasks:0");
  await startToolWorkflow(page);
  await expect(page.getByText(/^Passed: a direct computation gives \d+/)).toBeVisible(SLOW);
  await expect(page.getByText("sum(counts)")).toBeVisible();
  await page.getByRole("button", { name: "Compare tournament and ensemble" }).press("Enter");
  await expect(page.getByText(/the average agent scores/)).toBeVisible(SLOW);
  await page.getByRole("button", { name: "Show digit 2" }).press("Enter");
  expect(await axeFindings(page)).toEqual([]);
});

test("later demonstration sessions leave the user's session on the page", async ({ page }) => {
  await openPage(page, "#/run/ml-sessions?seed=1&speed=1&set=demoSessions:20;trialEveryTasks:0");
  await startToolWorkflow(page);
  const rows = page.locator(".topic-details").getByRole("row");
  await expect(rows.filter({ hasText: /workflow\s*you/ })).toBeVisible(SLOW);
  const title = page.getByRole("heading", { name: /^Session \d+: Tool workflow/ });
  const own = await title.innerText();
  await expect(rows.filter({ hasText: /\S/ }).nth(1)).toContainText("demo", SLOW);
  await expect(title).toHaveText(own);
});
