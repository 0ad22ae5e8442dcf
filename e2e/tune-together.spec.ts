// A study's result is put to the vote: each step from the best trial to its adoption is shown and links to its details.

import { expect, test } from "playwright/test";
import { axeFindings } from "./axe.ts";
import { runUntil } from "./frame.ts";
import { openPage, waitForRun } from "./page.ts";

test("from the best trial to the proposal, its votes and the gain, and back", async ({ page }) => {
  await openPage(page, "#/run/tune-together?seed=42&speed=max&t=2");
  await waitForRun(page, ({ nowUs, playing }) => nowUs === 2_000_000 && !playing);
  const way = page.getByRole("region", { name: "Rollout of the best trial" });
  await expect(way).toContainText("when the study finishes");

  await runUntil(page, "12");
  await waitForRun(page, ({ nowUs, playing }) => nowUs === 12_000_000 && !playing);
  await expect(way).toContainText("by 10 of 10 agents");
  await expect(way).toContainText(/accuracy: [345]\d.* before, 9\d.* now/);
  expect(await axeFindings(page)).toEqual([]);

  await way.getByRole("button", { name: "Hyperparameters" }).press("Enter");
  await expect(page.getByText("Settled: every live agent has applied it")).toBeVisible();
  await expect(page.getByRole("complementary").filter({ hasText: "Proposal 1" })).toContainText("study");
  expect(await axeFindings(page)).toEqual([]);

  const best = way.getByRole("button", { name: /^Trial \d+$/ });
  const name = await best.innerText();
  await best.press("Enter");
  await expect(page.getByText(new RegExp(`^${name} on`))).toContainText("learning rate");
});
