// The Bottlenecks page: a hot call is switched by keyboard, and the data service is made to fail.

import { expect, test } from "playwright/test";
import { openPage, waitForRun } from "./page.ts";
import { platformPage } from "./places.ts";

test.use({ viewport: { width: 1440, height: 900 } });
test.setTimeout(180_000);
const SLOW = { timeout: 90_000 };

test("a hot call blocks once it is switched, and a failing data service opens the breakers", async ({
  page,
}) => {
  await openPage(page, "#/run/platform?seed=42&speed=1&set=nodes:3;taskEveryMs:250;trialEveryTasks:0");
  await waitForRun(page, (run) => run.nowUs > 500_000);
  await platformPage("Bottlenecks").open(page);
  await page.getByRole("button", { name: /^Make “.*” blocking$/ }).press("Enter");
  await expect(page.getByText("1 of 12")).toBeVisible(SLOW);
  await page.getByLabel("Error rate (%)").fill("100");
  await page.getByLabel("Error rate (%)").press("Enter");
  await expect(page.getByText("circuit_open")).toBeVisible(SLOW);
});
