// Package auctions: selling hours one by one leaves a visible gap, and selling them together does not.

import { expect } from "playwright/test";
import { axeFindings } from "../helpers/axe.ts";
import { runUntil } from "../helpers/menus.ts";
import { openPage, waitForRun } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";

test("hours are sold one by one, then together", async ({ page }) => {
  await openPage(page, "#/run/all-or-nothing?seed=42&speed=max&t=12.5");
  await waitForRun(page, ({ nowUs, playing }) => nowUs === 12_500_000 && !playing);
  const market = page.getByRole("region", { name: "Market", exact: true });
  const hours = market.getByRole("figure", { name: "Allocation of hours" });
  await expect(hours.getByText(/^paid \d+ in vain$/)).not.toHaveCount(0);
  expect(await axeFindings(page)).toEqual([]);

  await market.getByRole("combobox", { name: "Rule" }).selectOption("Combinatorial (VCG)");
  await runUntil(page, "15.5");
  await waitForRun(page, ({ nowUs, playing }) => nowUs === 15_500_000 && !playing);
  await expect(market.locator(".topic-outcome")).toContainText(
    "With whole bundles every winner can run its job",
  );
});
