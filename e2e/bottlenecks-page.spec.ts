// The blocking-call debt: a hot call is switched by keyboard, and the data service is made to fail.

import { expect, test } from "playwright/test";
import { openDetails, openPage, waitForRun } from "./page.ts";

test.use({ viewport: { width: 1440, height: 900 } });
test.setTimeout(180_000);
const SLOW = { timeout: 90_000 };

test("a hot call blocks once it is switched, and a failing data service opens the breakers", async ({
  page,
}) => {
  await openPage(
    page,
    "#/run/platform?seed=42&speed=1&lens=bottlenecks&set=nodes:3;taskEveryMs:250;trialEveryTasks:0",
  );
  await waitForRun(page, (run) => run.nowUs > 500_000);
  await page.getByRole("checkbox", { name: "Store an event" }).press("Space");
  await expect(page.locator(".topic-outcome")).toContainText("1 of 12 hot calls blocks", SLOW);
  await openDetails(page, "Data service");
  await page.getByLabel("Error rate (%)").fill("100");
  await page.getByLabel("Error rate (%)").press("Enter");
  await expect(page.getByText("circuit open")).toBeVisible(SLOW);
});
