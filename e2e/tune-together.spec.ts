// A study's result is put to the vote: the page shows its way from the best trial through vote and probation to the gain.

import { expect } from "playwright/test";
import { axeFindings } from "./axe.ts";
import { goTo, openDetails } from "./page.ts";
import { test } from "./test.ts";
import { openPaused, seek } from "./virtual-time.ts";

test("from the best trial to the proposal, its votes and the gain", async ({ page }) => {
  await openPaused(page, "#/run/tune-together?seed=42&t=2");
  const outcome = page.locator(".topic-outcome");
  await expect(outcome).toContainText(/A study looks for a better one: \d+ of 24 trials/);

  await seek(page, 12);
  await expect(outcome).toContainText(
    /passed its probation, so it stays. Accuracy went from [345]\d% to 9\d%/,
  );
  await expect(page.getByRole("figure", { name: "Vote and probation" })).toContainText(
    "from the study's best trial",
  );
  expect(await axeFindings(page)).toEqual([]);

  await goTo(page, "Decisions", "Variables");
  await expect(page.getByRole("figure", { name: "Learning curves" })).toContainText("best: ");
  await openDetails(page, "Agreed variables");
  await expect(page.getByText("Settled: every live agent has applied it")).toBeVisible();
  expect(await axeFindings(page)).toEqual([]);
});
