// Every market page fits a phone, with touch targets that are large enough.

import { expect, test } from "playwright/test";
import { openDetails, openPage, waitForRun } from "../helpers/page.ts";
import { smallTargets } from "../helpers/touch-targets.ts";

test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

test("the markets on a phone", async ({ page }) => {
  for (const scenario of ["who-gets-the-gpu", "all-or-nothing", "open-all-hours"])
    await test.step(scenario, async () => {
      await openPage(page, `#/run/${scenario}?v=8&seed=42&t=4`);
      await waitForRun(page, ({ nowUs, playing }) => nowUs === 4_000_000 && !playing);
      await openDetails(page, "Agents and their strategies");
      await expect(page.getByRole("region", { name: "Agents", exact: true })).toBeVisible();
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
      expect(await smallTargets(page, 44)).toEqual([]);
    });
});
