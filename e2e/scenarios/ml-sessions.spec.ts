// The ML sessions page by keyboard: a session is started, and shows its steps, its answer and the check.

import { expect, type Page } from "playwright/test";
import { axeFindings } from "../helpers/axe.ts";
import { openDetails } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";
import { tryTopic } from "../helpers/topic.ts";
import { advanceUntil, openPaused } from "../helpers/virtual-time.ts";

test.use({ viewport: { width: 1440, height: 900 } });

async function startToolWorkflow(page: Page): Promise<void> {
  await openDetails(page, "All sessions");
  await page.getByRole("button", { name: "Tool workflow", exact: true }).press("Enter");
}

test("a user starts a tool workflow, a tournament and an ensemble", async ({ page }) => {
  await tryTopic(page, "ml-sessions");
  await page.getByRole("button", { name: "Show digit 2" }).press("Enter");
  await openDetails(page, "All sessions");
  await expect(page.getByText(/the average agent scores/)).toBeVisible();
  expect(await axeFindings(page)).toEqual([]);
  await startToolWorkflow(page);
  await advanceUntil(page.getByText(/^Passed: a direct computation gives \d+/));
  await expect(page.getByText("sum(counts)")).toBeVisible();
});

test("later demonstration sessions leave the user's session on the page", async ({ page }) => {
  await openPaused(page, "#/run/ml-sessions?seed=1&t=1&set=demoSessions:20;trialEveryTasks:0");
  await startToolWorkflow(page);
  const rows = page.locator(".topic-details").getByRole("row");
  await advanceUntil(rows.filter({ hasText: /workflow\s*you/ }));
  const title = page.getByRole("heading", { name: /^Session \d+: Tool workflow/ });
  const own = await title.innerText();
  await advanceUntil(rows.filter({ hasText: /\S/ }).nth(1), { text: "demo" });
  await expect(title).toHaveText(own);
});
