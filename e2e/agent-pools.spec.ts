// The Pools page by keyboard: the strategies are compared, agents are found by capability, and a restart policy holds.

import { expect, test } from "playwright/test";
import { axeFindings } from "./axe.ts";
import { openDetails, openPage } from "./page.ts";

test.use({ viewport: { width: 1440, height: 900 } });
test.setTimeout(180_000);
const SLOW = { timeout: 90_000 };

test("a user compares the strategies, and crashes an agent that must be started by hand", async ({
  page,
}) => {
  await openPage(
    page,
    "#/run/agent-pools?seed=1&speed=4&set=poolSize:3;trialEveryTasks:0;restartPolicy:manual",
  );
  await page.getByRole("slider", { name: "Load" }).fill("12");
  await expect(page.locator(".topic-outcome")).toContainText("At 12 jobs a second", SLOW);
  await openDetails(page, "strategies");
  await openDetails(page, "quotas");
  await page.getByRole("button", { name: "Compare the strategies" }).press("Enter");
  const comparison = page.getByRole("region", { name: "Strategy comparison" });
  await expect(comparison.getByText("performance weighted")).toBeVisible(SLOW);

  const directory = page.getByRole("region", { name: "Agent directory" });
  await page.getByLabel("Capabilities").selectOption("training and evaluation");
  await page.getByRole("button", { name: "Find", exact: true }).press("Enter");
  await expect(directory.getByText("3 of 9 agents")).toBeVisible(SLOW);
  await page.getByRole("button", { name: "Crash", exact: true }).press("Enter");
  await expect(directory.getByText("crashed")).toBeVisible(SLOW);
  await page.getByRole("button", { name: "Start", exact: true }).press("Enter");
  await expect(directory.getByText("crashed")).toBeHidden(SLOW);
  expect(await axeFindings(page)).toEqual([]);
});
