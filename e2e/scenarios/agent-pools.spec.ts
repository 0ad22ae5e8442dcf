// The Pools page by keyboard: the strategies are compared, agents are listed with their capabilities, and a restart policy holds.

import { expect } from "playwright/test";
import { axeFindings } from "../helpers/axe.ts";
import { openDetails } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";
import { giveAction, tryTopic } from "../helpers/topic.ts";
import { advance, advanceUntil, openPaused } from "../helpers/virtual-time.ts";

test.use({ viewport: { width: 1440, height: 900 } });

test("a user compares the strategies, and crashes an agent that must be started by hand", async ({
  page,
}) => {
  await tryTopic(page, "agent-pools");

  await openPaused(
    page,
    "#/run/agent-pools?seed=1&t=1&set=poolSize:3;trialEveryTasks:0;restartPolicy:manual",
  );
  await openDetails(page, "strategies");
  await giveAction(page, "Job rate", { Jobs: "12" });
  await expect(page).toHaveURL(/set_job_rate/);
  await advanceUntil(page.locator(".topic-outcome"), { text: "At 12 jobs a second", stepSeconds: 2 });
  await openDetails(page, "quotas");
  await page.getByRole("button", { name: "Compare the strategies" }).press("Enter");
  const comparison = page.getByRole("region", { name: "Strategy comparison" });
  await advanceUntil(comparison.getByText("performance weighted"), { stepSeconds: 4 });

  const directory = page.getByRole("region", { name: "Agent directory" });
  await expect(directory.getByText("training, evaluation")).toHaveCount(3);
  await directory.getByRole("button", { name: /^Crash agent_/ }).press("Enter");
  await advanceUntil(directory.getByText("crashed"));
  await directory.getByRole("button", { name: /^Start agent_/ }).press("Enter");
  await advance(page, 2);
  await expect(directory.getByText("crashed")).toBeHidden();
  expect(await axeFindings(page)).toEqual([]);
});
