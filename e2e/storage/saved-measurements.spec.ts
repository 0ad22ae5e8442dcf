// The results of Measure and Compare survive a reload and show in a second tab, and leaving asks while one runs.

import { expect, type Page } from "playwright/test";
import { chooseFromMenu } from "../helpers/menus.ts";
import { openPage } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";

const QUEUE = "#/run/bottleneck?seed=1&t=1&set=byChance:true";

function wouldWarn(page: Page): Promise<boolean> {
  return page.evaluate(() => !dispatchEvent(new Event("beforeunload", { cancelable: true })));
}

async function reloadWhenSaved(page: Page): Promise<void> {
  await expect.poll(() => wouldWarn(page)).toBe(false);
  await page.reload();
}

async function openSaved(page: Page, kind: string): Promise<void> {
  await chooseFromMenu(page, "Share", /^Saved work/);
  const rows = page.getByRole("dialog", { name: "Saved work" }).getByRole("group");
  await rows.filter({ hasText: kind }).getByRole("button", { name: "Open" }).click();
}

test("a sweep is there after a reload, in a second tab and under Saved work", async ({ page, context }) => {
  await openPage(page, `${QUEUE}&lens=sweep&show=vary:serviceMs;values:1%2C3;seeds:2;until:1`);
  await page.getByRole("button", { name: "Run", exact: true }).click();
  const dots = (tab: Page) => tab.locator(".sweep-plot [data-dot]");
  await expect(dots(page)).toHaveCount(4);
  await reloadWhenSaved(page);
  await expect(dots(page)).toHaveCount(4);

  const second = await context.newPage();
  await openPage(second, `${QUEUE}&lens=sweep&show=result:accuracy`);
  await expect(second.locator(".sweep-answer")).toContainText("No run has a value for accuracy");
  await second.getByLabel("Result", { exact: true }).selectOption("calls/wait");
  await expect(dots(second)).toHaveCount(4);
  await openPage(second, "#/run/supervision-basics?seed=1&t=1");
  await openSaved(second, "Sweep");
  await second.getByRole("slider", { name: /^Runs/ }).press("End");
  await second.keyboard.press("Enter");
  await expect(second).toHaveURL(/seed=2.*serviceMs:3/);
});

test("leaving asks while a sweep runs, and a stopped one is kept", async ({ page }) => {
  await openPage(page, `${QUEUE}&lens=sweep&show=vary:serviceMs;values:1%2C2%2C3%2C4;seeds:20;until:60`);
  await page.getByRole("button", { name: "Run", exact: true }).click();
  await expect(page.locator(".sweep-plot [data-dot]").first()).toBeAttached();
  expect(await wouldWarn(page)).toBe(true);
  await page.getByRole("button", { name: "Stop", exact: true }).click();
  const progress = await page.locator(".sweep-progress").innerText();
  await reloadWhenSaved(page);
  await expect(page.locator(".sweep-progress")).toHaveText(progress);
});

test("a multi-seed run and a seed search are there after a reload", async ({ page }) => {
  await openPage(page, "#/run/supervision-basics?v=8&seed=1&t=1");
  await chooseFromMenu(page, "Tools", "Measure");
  const panel = page.getByRole("complementary", { name: "Measure" });
  await panel.getByLabel("Duration (s)").fill("1");
  await panel.getByRole("button", { name: "Run 10 seeds" }).click();
  await expect(panel.getByText("All runs (10)")).toBeVisible();
  await panel.getByRole("tab", { name: "Seed search" }).click();
  await panel.getByLabel("Seeded bug").selectOption("supervisor_orphans_child");
  await panel.getByRole("button", { name: "Search seeds", exact: true }).click();
  const found = panel.getByRole("region", { name: "Failing run" });
  await expect(found).toContainText("violates no_orphan");
  await reloadWhenSaved(page);
  await openSaved(page, "Multi-seed run");
  await expect(panel.getByText("All runs (10)")).toBeVisible();
  await panel.getByRole("tab", { name: "Seed search" }).click();
  await found.getByRole("button", { name: "Shrink inputs" }).click();
  await expect(found).toContainText("inputs needed");
});

test("a comparison is there after a reload and in a second tab, until it is stopped", async ({
  page,
  context,
}) => {
  await openPage(page, QUEUE);
  await page.keyboard.press("b");
  const panel = (tab: Page) => tab.getByRole("main", { name: "Compare" });
  await panel(page).getByLabel("Change in B").selectOption("seed");
  await panel(page).getByLabel("Value in B").fill("77");
  await panel(page).getByRole("button", { name: "Compare", exact: true }).click();
  const expectComparison = async (tab: Page): Promise<void> => {
    await expect(panel(tab).getByText(/^Compared up to /)).toBeVisible();
    await expect(panel(tab).getByRole("row", { name: /Seed 1 77/i })).toBeVisible();
    await expect(panel(tab).getByLabel("Value in B")).toHaveValue("77");
  };
  await expectComparison(page);
  await reloadWhenSaved(page);
  await expectComparison(page);

  const second = await context.newPage();
  await openPage(second, QUEUE);
  await second.keyboard.press("b");
  await expectComparison(second);
  await panel(second).getByRole("button", { name: "Stop comparing" }).click();
  await openPage(second, "#/run/supervision-basics?seed=1&t=1");
  await openSaved(second, "Comparison");
  await expectComparison(second);
});
