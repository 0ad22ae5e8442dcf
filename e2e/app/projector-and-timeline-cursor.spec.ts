/** The frame around the page: its size on a projector, and the timeline's cursor. */

import { expect, type Page } from "playwright/test";
import { STRIP } from "../../src/dashboard/shell/strip-lanes.ts";
import { test } from "../helpers/test.ts";
import { openPaused } from "../helpers/virtual-time.ts";

/** The size on screen of a sentence, a legend, and the first label of the cluster's picture and of a chart. */
function measureTexts(page: Page): Promise<number[]> {
  return page.evaluate(() =>
    [
      ".page-intro > p",
      ".picture-legend li",
      ".picture-container text",
      ".overview-side .picture-container text",
    ].map((selector) => {
      const text = document.querySelector(selector);
      if (text === null) return Number.NaN;
      const scale = text instanceof SVGTextElement ? (text.getScreenCTM()?.a ?? 0) : 1;
      return scale * Number.parseFloat(getComputedStyle(text).fontSize);
    }),
  );
}

test("a projector gets text that is a fifth larger, in pictures too", async ({ page }) => {
  await page.setViewportSize({ width: 1600, height: 900 });
  await openPaused(page, "#/run/platform?v=8&t=1");
  await expect(page.locator(".overview-side .picture-container text").first()).toBeVisible();
  const before = await measureTexts(page);
  await page.setViewportSize({ width: 1920, height: 1080 });
  await expect
    .poll(async () => (await measureTexts(page)).map((px, at) => (px / (before[at] ?? 0)).toFixed(1)))
    .toEqual(before.map(() => "1.2"));

  // The largest label of a tick rises 12 px above its baseline.
  const cursor = await page.locator(".strip-now").boundingBox();
  expect(cursor?.height).toBeLessThan(STRIP.tickTextY - 12);
});
