// The Services tab while a config server hangs.

import { expect, type Page } from "playwright/test";
import { goTo, openDetails } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";
import { advanceUntil, openPaused } from "../helpers/virtual-time.ts";

test.use({ viewport: { width: 1440, height: 900 } });

const stat = (page: Page, label: string) => page.getByRole("listitem").filter({ hasText: label });

test("without their config server agents use the cache, a change waits, and an alert comes and goes", async ({
  page,
}) => {
  await openPaused(page, "#/run/platform?v=8&seed=42&t=2");
  await goTo(page, "Telemetry", "Services");
  await openDetails(page, "Configuration and fallback");
  await page.getByRole("button", { name: "Hang config server on n1" }).click();
  await advanceUntil(stat(page, "Agents with current config"), {
    text: "2 on their cache",
    stepSeconds: 0.5,
  });
  const interval = page.getByLabel("Time between training tasks");
  await interval.fill("500");
  await interval.press("Enter");
  await advanceUntil(stat(page, "Writes waiting"), { text: /[1-9] queued, [1-9] drained/, stepSeconds: 3 });
  await expect(interval).toHaveValue("500");
  await advanceUntil(page.locator(".topic-outcome"), { text: "Healthy", stepSeconds: 2 });
  await goTo(page, "Telemetry", "Alerts");
  await advanceUntil(page.getByRole("row").filter({ hasText: "config server on n1" }), {
    text: "resolved",
    stepSeconds: 2,
  });
});
