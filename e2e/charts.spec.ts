// Charts: recharts stays off the critical path, Telemetry opens on them, and they share one cursor.

import { expect } from "playwright/test";
import { axeFindings } from "./axe.ts";
import { freshTest, test } from "./test.ts";
import { advance, openPaused } from "./virtual-time.ts";

freshTest("recharts is fetched once, after the first live event", async ({ page }) => {
  await openPaused(page, "#/run/learning-cluster?lens=telemetry&t=2");
  await expect(page.locator(".recharts-line-curve").first()).toBeAttached();
  const delaysMs = await page.evaluate(() => {
    const liveMs = performance.getEntriesByName("first-live-event")[0]?.startTime ?? Number.NaN;
    return performance
      .getEntriesByType("resource")
      .filter(({ name }) => name.includes("/vendor-charts-"))
      .map(({ startTime }) => startTime - liveMs);
  });
  expect(delaysMs).toHaveLength(1);
  expect(delaysMs[0]).toBeGreaterThan(0);
});

test("Telemetry opens on a chart, and the pointer moves the cursor of all charts", async ({ page }) => {
  await openPaused(page, "#/run/learning-cluster?seed=42&lens=telemetry&t=10");
  const [first, other] = [page.getByRole("figure").first(), page.getByRole("figure").last()];
  await expect(first).toBeInViewport({ ratio: 1 });
  await expect(other).toContainText(/latestt\s10\.0\ss/);
  await expect(other.locator(".recharts-line-curve")).toBeAttached();
  await first.getByRole("slider").hover();
  await expect(other).toContainText(/att\s[45]\.0\ss/);
  await expect(other.locator(".recharts-tooltip-cursor")).toBeAttached();
  await page.mouse.move(0, 0);
  await expect(other).toContainText("latest");
  await expect(other.locator(".recharts-tooltip-cursor")).toHaveCount(0);
  expect(await axeFindings(page)).toEqual([]);
});

test("on a phone, a plot below the screen is fetched and drawn only when it is scrolled to", async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const fetched: string[] = [];
  page.on("request", (request) => fetched.push(request.url()));
  await openPaused(page, "#/run/platform?lens=variables");
  await advance(page, 3);
  await expect(page.locator(".chart-plot").first()).toBeAttached();
  expect(fetched.filter((url) => url.includes("vendor-charts"))).toEqual([]);
  await page.locator(".chart-plot").first().scrollIntoViewIfNeeded();
  await expect(page.locator(".recharts-line-curve").first()).toBeAttached();
});

freshTest("without recharts a chart says so, and its table still works", async ({ page }) => {
  await page.route("**/vendor-charts-*.js", (route) => route.abort());
  // Not `openPage`, which fails on the console error of the aborted request.
  await page.goto("./#/run/supervision-basics?lens=telemetry&t=3");
  const chart = page.getByRole("figure", { name: "Processes alive" });
  await expect(chart).toContainText("The chart could not be loaded");
  await chart.getByRole("button", { name: /^Show as table/ }).click();
  await expect(chart.getByRole("row")).toHaveCount(5);
});
