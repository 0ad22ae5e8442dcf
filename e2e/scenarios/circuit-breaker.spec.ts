// Fail fast: while the reviews service does not respond, only the shop with a circuit breaker keeps selling.

import { expect } from "playwright/test";
import { openPage, waitForRun } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";

test("a healthy service dies of a sick one, unless a breaker opens", async ({ page }) => {
  await openPage(page, "#/run/fail-fast?v=8&seed=42&lens=telemetry&t=20");
  await waitForRun(page, ({ nowUs, playing }) => nowUs === 20_000_000 && !playing);
  const stock = page.getByRole("figure", { name: "Successful stock calls" });
  await expect(stock).toContainText(/circuit breaker\s*50/);
  await expect(stock).toContainText(/timeout only\s*2\d/);
  await expect(page.getByText(/The circuit breaker of reviews on n3 opened/).first()).toBeVisible();
});
