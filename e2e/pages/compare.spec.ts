// Compare, for two runs that differ in one thing: the first divergence, ghost lines, swapping and accessibility.

import { expect, type Page } from "playwright/test";
import { axeFindingsInBothThemes } from "../helpers/axe.ts";
import { openPage, waitForRun } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";

async function openAtEight(page: Page, pageId = "telemetry"): Promise<void> {
  await openPage(page, `#/run/learning-cluster?seed=42&lens=${pageId}&t=8`);
  await waitForRun(page, (run) => !run.playing && run.nowUs >= 8_000_000);
}

async function compareLearningRate(page: Page, value: string): Promise<void> {
  await page.keyboard.press("b");
  const panel = page.getByRole("main", { name: "Compare" });
  await expect(panel).toBeFocused();
  await panel.getByLabel("Change in B").selectOption({ label: "Initial learning rate" });
  await expect(panel.getByLabel("Change in B")).toContainText("The quorum is one server too small");
  await panel.getByLabel("Value in B").fill(value);
  await panel.getByRole("button", { name: "Compare", exact: true }).click();
  await expect(panel.getByText(/^Compared up to /)).toBeVisible();
}

test("another learning rate: the table differs, the first difference is jumped to, ghost lines stay", {
  tag: "@gate",
}, async ({ page }) => {
  await openAtEight(page);
  await compareLearningRate(page, "0.02");
  const panel = page.getByRole("main", { name: "Compare" });
  await expect(panel.getByRole("row", { name: /Initial learning rate 0\.002 0\.02/ })).toBeVisible();
  const accuracy = panel.getByRole("row", { name: /Validation accuracy, mean/ });
  await expect(accuracy).toHaveText(/points/);
  await expect(panel.getByText(/run B/).first()).toBeVisible();
  expect(await axeFindingsInBothThemes(page)).toEqual([]);
  const first = panel.getByRole("region", { name: "First diverging event" });
  const moment = Number(/t\s([\d.]+)\ss/.exec((await first.innerText()).replaceAll("\u00a0", " "))?.[1]);
  await first.getByRole("button", { name: "Jump to the first divergence" }).click();
  // The page shows intermediate times while it seeks, so wait for the exact one.
  await waitForRun(page, (run) => !run.playing && Math.abs(run.nowUs - moment * 1e6) < 1_000);
  await page.keyboard.press("Escape");
  await expect(panel).toHaveCount(0);
  await page.getByRole("slider", { name: "Timeline position" }).focus();
  await page.keyboard.press("End");
  await waitForRun(page, (run) => !run.playing && run.nowUs === 8_000_000);
  const chart = page.getByRole("figure", { name: "Validation accuracy" });
  await expect(chart.getByText("dashed: run B")).toBeVisible();
  await page.keyboard.press("g");
  await expect(chart.getByText("dashed: run B")).toHaveCount(0);
});

test("on a phone nothing overflows, and swapping opens B as the run, with what was A as the other", async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openAtEight(page);
  await compareLearningRate(page, "0.02");
  expect(
    await page.evaluate(() => document.documentElement.scrollWidth - window.innerWidth),
  ).toBeLessThanOrEqual(0);
  const panel = page.getByRole("main", { name: "Compare" });
  await panel.getByRole("button", { name: "Swap" }).click();
  await expect.poll(() => page.url()).toMatch(/set=learningRate:0\.02/);
  await expect(panel.getByRole("row", { name: /Initial learning rate 0\.02 0\.002/ })).toBeVisible();
});
