// The compute market: an agent is made to overbid by keyboard, and the other pages show the cheat and the mechanisms.

import { expect, test } from "playwright/test";
import { axeFindings } from "./axe.ts";
import { goTo, openDetails, openPage } from "./page.ts";

test.use({ viewport: { width: 1440, height: 900 } });
test.setTimeout(180_000);
const SLOW = { timeout: 90_000 };

test("an overbidder loses, the cheat is penalised, and cheating loses against all nine mechanisms", async ({
  page,
}) => {
  await openPage(page, "#/run/compute-market?seed=1&speed=1");
  await page.locator(".topic-bar").getByRole("button", { name: "Let agent_01 bid double" }).press("Enter");
  await expect(page.getByRole("figure").getByText(/^False bids cost it/)).toBeVisible(SLOW);
  await openDetails(page, "Bidders");
  const bid = page.getByLabel("Bid of agent_01 (% of value)");
  await bid.fill("400", SLOW);
  await bid.press("Enter");
  await expect(page.getByRole("row", { name: /agent_01.*400%.*−\d/ })).toBeVisible(SLOW);
  expect(await axeFindings(page, "main")).toEqual([]);

  await goTo(page, "Economy", "Marketplace");
  await expect(page.getByRole("row", { name: /agent_02.*fraud/ })).toBeVisible(SLOW);
  expect(await axeFindings(page, "main")).toEqual([]);

  await goTo(page, "Economy", "Incentives");
  const bar = page.locator(".topic-bar");
  await bar.getByRole("button", { name: "Let agents cheat" }).press("Enter");
  await expect(bar.locator(".topic-outcome")).toHaveText(
    /pays in [01] of 9 cases with the mechanism on/,
    SLOW,
  );
  expect(await axeFindings(page, "main")).toEqual([]);

  await goTo(page, "Roadmap", "Blocking-call debt");
  await expect(page.getByText("Calculate prices")).toBeVisible(SLOW);
});
