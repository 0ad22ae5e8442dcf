// The compute market: an agent is made to overbid by keyboard, and the other pages show the cheat and the mechanisms.

import { expect, test } from "playwright/test";
import { axeFindings } from "./axe.ts";
import { openPage } from "./page.ts";
import { platformPage } from "./places.ts";

test.use({ viewport: { width: 1440, height: 900 } });
test.setTimeout(180_000);
const SLOW = { timeout: 90_000 };

test("an overbidder loses, the cheat is penalised, and all nine properties hold", async ({ page }) => {
  await openPage(page, "#/run/compute-market?seed=1&speed=1");
  const bid = page.getByLabel("Bid of agent_01 (% of value)");
  await bid.fill("400", SLOW);
  await bid.press("Enter");
  await expect(page.getByRole("row", { name: /agent_01.*400%.*−\d/ })).toBeVisible(SLOW);
  await expect(page.getByText("Mean of the truthful bidders:")).toBeVisible();
  expect(await axeFindings(page, "main")).toEqual([]);

  await platformPage("Marketplace").open(page);
  await expect(page.getByRole("row", { name: /agent_02.*fraud/ })).toBeVisible(SLOW);
  expect(await axeFindings(page, "main")).toEqual([]);

  await platformPage("Incentives").open(page);
  await expect(page.getByText(/: holds$/)).toHaveCount(9, SLOW);
  expect(await axeFindings(page, "main")).toEqual([]);

  await platformPage("Bottlenecks").open(page);
  await expect(page.getByText("Calculate prices")).toBeVisible(SLOW);
});
