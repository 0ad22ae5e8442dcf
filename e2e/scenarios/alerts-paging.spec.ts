// Alerts: who is paged and why, changing a threshold and silencing an alert. The link records these actions.

import { expect } from "playwright/test";
import { axeFindings } from "../helpers/axe.ts";
import { runUntil } from "../helpers/menus.ts";
import { openPage, waitForRun } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";

test("an alert says why it called, and its rule is changed while the run goes on", async ({ page }) => {
  await openPage(page, "#/run/wake-me?seed=1&speed=max&t=790&lens=telemetry");
  await waitForRun(page, ({ nowUs, playing }) => nowUs === 790_000_000 && !playing);
  const alerts = page.getByRole("region", { name: "Alerts", exact: true });
  await expect(alerts.getByRole("listitem").filter({ hasText: "deep since" })).toContainText(/above 1\ss/);
  expect(await axeFindings(page)).toEqual([]);

  await alerts.getByRole("button", { name: "Why? deep" }).click();
  await expect(page.getByRole("complementary")).toContainText("bell");
  await page.keyboard.press("Escape");
  await alerts.getByRole("button", { name: "Silence : fair" }).click();
  const threshold = alerts.getByRole("textbox", { name: "light fires above, in ms" });
  await threshold.fill("5000");
  await threshold.press("Enter");
  await runUntil(page, "800");
  await waitForRun(page, ({ nowUs, playing }) => nowUs === 800_000_000 && !playing);
  await expect(alerts.getByRole("listitem").filter({ hasText: "light since" })).toHaveCount(0);
  await expect(alerts.getByRole("button", { name: "Silenced : fair" })).toBeDisabled();
  // The link records the actions.
  await expect.poll(() => decodeURIComponent(page.url())).toContain("set_threshold");
});
