// The Decisions page: a weighted vote is drawn, the protocol is switched with the keyboard, and all protocols are compared.

import { expect } from "playwright/test";
import { axeFindings } from "../helpers/axe.ts";
import { test } from "../helpers/test.ts";
import { tryTopic } from "../helpers/topic.ts";
import { advanceUntil, openPaused, pressToPlay } from "../helpers/virtual-time.ts";

test.use({ viewport: { width: 1440, height: 900 } });

test("the same ballots give three results, and the button replays the run under the next protocol", async ({
  page,
}) => {
  await tryTopic(page, "voting-protocols");
  const picture = page.getByRole("figure", { name: "The same ballots under three protocols" });
  await expect(picture.getByText("Auction, in use")).toBeVisible();
  await expect(page.locator(".topic-outcome")).toContainText(
    "both proposals, and the serving batch size is 6",
  );
  await page.getByRole("button", { name: "Replay under negotiation" }).press("Enter");
  await expect(page.locator(".topic-outcome")).toContainText(
    "neither proposal, and the serving batch size is 16",
  );
});

test("the cap stops liars, and the run is switched to PBFT and compared", async ({ page }) => {
  await tryTopic(page, "weighted-voting");

  await openPaused(page, "#/run/weighted-voting?seed=42&t=1&set=trialEveryTasks:0");
  const picture = page.getByRole("figure", { name: "Weighted vote" });
  await pressToPlay(page.getByRole("button", { name: "Let 2 agents overstate their expertise" }));
  await advanceUntil(picture.getByText("46% for: rejected"));
  const open = (name: string) => page.getByRole("button", { name, exact: true }).press("Enter");
  await open("Evidence");
  await expect(page.getByText(/% of the weight in favour/)).toBeVisible();
  await open("Evidence");
  await pressToPlay(page.getByRole("button", { name: "Replay without the cap" }));
  await advanceUntil(picture.getByText(/% for: accepted, liars win/));
  await pressToPlay(picture.getByRole("button", { name: "Vote again with agent_02 honest" }));
  await advanceUntil(picture.getByText(/^1 lying/));
  const picker = page.getByRole("combobox", { name: "Proposal", exact: true });
  const grown = /voters grew from . to 5/;
  await advanceUntil(picker, { text: grown });
  await picker.selectOption(await picker.getByRole("option", { name: grown }).getAttribute("value"));
  await expect(picture.getByText(/^momentum/).first()).toBeVisible();
  await picker.selectOption("newest");
  await open("Protocol");
  await page.getByRole("combobox", { name: "Agent", exact: true }).selectOption("agent_03");
  await page.getByRole("button", { name: "Set behaviour" }).press("Enter");
  await advanceUntil(page.getByText("agent_03 is equivocating"));
  await page.getByRole("button", { name: "PBFT", exact: true }).press("Enter");
  await advanceUntil(page.getByText("agent_03 is equivocating"));
  await open("Evidence");
  await picker.selectOption("newest");
  await advanceUntil(page.locator(".sequence-diagram figcaption"), { text: "commit" });
  await open("Protocol");
  await expect(page.getByText("agent_03 is equivocating")).toBeVisible();
  await page.getByRole("button", { name: "Compare all protocols" }).press("Enter");
  await expect(page.getByText("7 of 7 runs done")).toBeVisible();
  await expect(page.getByRole("row").filter({ hasText: /%.*hold/ })).toHaveCount(7);
  expect(await axeFindings(page, ".part-page")).toEqual([]);
  await page.getByRole("button", { name: "Auction", exact: true }).press("Enter");
  await expect(page.getByText(/Each agent bids/).first()).toBeVisible();
  await expect(page.getByText("7 of 7 runs done")).toBeVisible();
  await page.evaluate('location.hash = "#/run/weighted-voting?v=8&seed=43&t=1"');
  await expect(page.getByText("7 of 7 runs done")).toBeHidden();
  await expect(page.getByRole("button", { name: "Compare all protocols" })).toBeVisible();
  await expect(page.getByText("7 of 7 runs done")).toBeHidden();
});
