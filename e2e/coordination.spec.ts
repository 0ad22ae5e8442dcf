// The Decisions page: a weighted vote is drawn, the protocol is switched with the keyboard, and all protocols are compared.

import { expect, test } from "playwright/test";
import { axeFindings } from "./axe.ts";
import { openDetails, openPage } from "./page.ts";

test.use({ viewport: { width: 1440, height: 900 } });
test.setTimeout(240_000);
const PATIENT = { timeout: 180_000 };

test("the cap stops liars, and the run is switched to PBFT and compared", async ({ page }) => {
  await openPage(page, "#/run/weighted-voting?seed=42&speed=1&set=trialEveryTasks:0");
  const picture = page.getByRole("figure", { name: "Weighted vote" });
  await page.getByRole("button", { name: "Let 2 agents overstate their expertise" }).press("Enter", PATIENT);
  await expect(picture.getByText("46% for: rejected")).toBeVisible(PATIENT);
  await expect(page.getByText(/% of the weight in favour/)).toBeVisible(PATIENT);
  await page.getByRole("button", { name: "Replay without the cap" }).press("Enter");
  await expect(picture.getByText(/% for: accepted, liars win/)).toBeVisible(PATIENT);
  await picture.getByRole("button", { name: "Vote again with agent_02 honest" }).press("Enter");
  await expect(picture.getByText(/^1 lying/)).toBeVisible(PATIENT);
  await page.getByRole("button", { name: /voters grew from . to 5/ }).press("Enter");
  await expect(picture.getByText(/^momentum/).first()).toBeVisible(PATIENT);
  await page.getByRole("button", { name: "Follow the newest" }).press("Enter");
  await openDetails(page, "make an agent Byzantine");
  await openDetails(page, "Protocol");
  await page.getByRole("combobox", { name: "Agent", exact: true }).selectOption("agent_03");
  await page.getByRole("button", { name: "Set behaviour" }).press("Enter");
  await expect(page.getByText("agent_03 is equivocating")).toBeVisible(PATIENT);
  await page.getByRole("button", { name: "PBFT", exact: true }).press("Enter");
  await expect(page.getByRole("list", { name: "Messages by kind" })).toContainText("commit", PATIENT);
  await expect(page.getByText("agent_03 is equivocating")).toBeVisible(PATIENT);
  await page.getByRole("button", { name: "Compare all protocols" }).press("Enter");
  await expect(page.getByText("7 of 7 runs done")).toBeVisible(PATIENT);
  await expect(page.getByRole("row").filter({ hasText: /%.*hold/ })).toHaveCount(7);
  expect(await axeFindings(page, ".part-page")).toEqual([]);
  await page.getByRole("button", { name: "Auction", exact: true }).press("Enter");
  await expect(page.getByText(/Each agent bids/).first()).toBeVisible(PATIENT);
  await expect(page.getByText("7 of 7 runs done")).toBeVisible();
  await page.evaluate('location.hash = "#/run/weighted-voting?seed=43&speed=1"');
  await expect(page.getByText("7 of 7 runs done")).toBeHidden(PATIENT);
  await expect(page.getByRole("button", { name: "Compare all protocols" })).toBeVisible(PATIENT);
  await expect(page.getByText("7 of 7 runs done")).toBeHidden();
});
