// The market: one auction rule is efficient and another is not, and an agent's untruthful bidding is shown on the page.

import { expect } from "playwright/test";
import { axeFindings } from "../helpers/axe.ts";
import { expectNarrated, runUntil } from "../helpers/menus.ts";
import { openDetails, openPage, waitForRun } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";

test("the rule is changed and an agent lies while the market goes on", async ({ page }) => {
  await openPage(page, "#/run/who-gets-the-gpu?v=8&seed=42&speed=max&t=5");
  await waitForRun(page, ({ nowUs, playing }) => nowUs === 5_000_000 && !playing);
  const market = page.getByRole("region", { name: "Market", exact: true });
  await expect(market.getByRole("figure", { name: "Bids and allocation" })).toContainText("all pay 16");
  await openDetails(page, "Agents and their strategies");
  await expect(market).toContainText(/Round 4: 100 of 100 units allocated for 16\scredits each/);
  expect(await axeFindings(page)).toEqual([]);

  await market.getByRole("combobox", { name: "Rule" }).selectOption("Equal share");
  await market.getByRole("combobox", { name: "Bid strategy of agent_1" }).selectOption("20");
  await expectNarrated(page, /agent_1 now shades its bids by 20%/);
  await runUntil(page, "8");
  await waitForRun(page, ({ nowUs, playing }) => nowUs === 8_000_000 && !playing);
  await expect(market).toContainText("Round 7: 100 of 100 units allocated free of charge.");
  await expect(market.getByRole("row", { name: /agent_1/ })).toContainText("20");
  // The link records the actions.
  await expect(page).toHaveURL(/set_rule.*shade_bids/);
});
