// The exchange: the order book is shown, and is fully restored after its engine is killed.

import { expect } from "playwright/test";
import { axeFindings } from "../helpers/axe.ts";
import { expectNarrated, runUntil } from "../helpers/menus.ts";
import { openDetails, openPage, waitForRun } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";

test("the exchange is killed, and no order is lost", async ({ page }) => {
  await openPage(page, "#/run/open-all-hours?seed=42&speed=max&t=5");
  await waitForRun(page, ({ nowUs, playing }) => nowUs === 5_000_000 && !playing);
  const market = page.getByRole("region", { name: "Market", exact: true });
  const book = market.getByRole("figure", { name: "Trades and order book" });
  await expect(book).toContainText(/equilibrium price: \d+/);
  await openDetails(page, "Agents and their strategies");
  expect(await axeFindings(page)).toEqual([]);

  await market.getByRole("combobox", { name: "Strategy of agent_1" }).selectOption("ZIP (adaptive)");
  await market.getByRole("button", { name: "Kill the exchange" }).click();
  await runUntil(page, "8");
  await waitForRun(page, ({ nowUs, playing }) => nowUs === 8_000_000 && !playing);
  await expectNarrated(page, /A new matching engine took over: \d+ orders resting/);
  await expect(page).toHaveURL(/set_strategy.*kill_process/);
});
