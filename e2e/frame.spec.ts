// The frame around the pages: parameters in the link, the navigation, menus by keyboard, and what a link locks.

import { expect } from "playwright/test";
import { DEFAULT_SCENARIO } from "../src/catalog/provided.ts";
import { firstPageOf } from "../src/web/navigation/index.ts";
import { openPopover } from "./frame.ts";
import { readRun } from "./page.ts";
import { freshTest, test } from "./test.ts";
import { openPaused } from "./virtual-time.ts";

freshTest(
  "a visit without a link opens the default scenario, and loads React Aria only once it is live",
  async ({ page }) => {
    const aria = page.waitForEvent("requestfinished", (request) => request.url().includes("vendor-aria"));
    await openPaused(page, "");
    await expect(page).toHaveURL(
      new RegExp(`#/run/${DEFAULT_SCENARIO.id}\\?.*lens=${firstPageOf(DEFAULT_SCENARIO.id)}`),
    );
    await expect(page.getByRole("complementary")).toHaveCount(0);
    await aria;
    const afterLiveMs = await page.evaluate(() => {
      const fetched = performance
        .getEntriesByType("resource")
        .find(({ name }) => name.includes("vendor-aria"));
      return (
        (fetched?.startTime ?? Number.NaN) -
        (performance.getEntriesByName("first-live-event")[0]?.startTime ?? Number.NaN)
      );
    });
    expect(afterLiveMs).toBeGreaterThanOrEqual(0);
  },
);

test("parameters are checked, kept in the link, undone by Back, and reset", { tag: "@gate" }, async ({
  page,
}) => {
  await openPaused(page, "#/run/who-gets-the-gpu?seed=3");
  await expect(page).toHaveURL(/lens=market/);
  const panel = await openPopover(page, "Parameters");
  await panel.getByRole("combobox").selectOption("vcg");
  const lie = panel.getByRole("spinbutton").first();
  await lie.fill("-9999");
  await lie.press("Enter");
  await expect(panel.getByRole("alert")).toContainText("Enter a number");
  await lie.fill("30");
  await lie.press("Enter");
  await expect(page).toHaveURL(/seed=3.*set=mechanism:vcg;lie:30/);
  await page.goBack();
  await expect.poll(() => readRun(page)).toMatchObject({ parameters: { lie: 0 } });
  await page.goForward();
  await expect.poll(() => readRun(page)).toMatchObject({ parameters: { mechanism: "vcg", lie: 30 } });
  await page.reload();
  await openPopover(page, "Parameters");
  await expect(lie).toHaveValue("30");
  await panel.getByRole("button", { name: "Reset to defaults" }).click();
  await expect(page).toHaveURL(/set=mechanism:pay_as_bid$/);
});

test("a panel opened from a menu by keyboard takes the focus and gives it back; its tabs follow the arrows", async ({
  page,
}) => {
  await openPaused(page, "#/run/supervision-basics?t=1");
  const tools = page.getByRole("button", { name: "Tools", exact: true });
  await tools.press("ArrowDown");
  await expect(page.getByRole("menuitem", { name: /^Teach/ })).toBeFocused();
  await page.keyboard.press("End");
  await expect(page.getByRole("menuitem", { name: /^Narration/ })).toBeFocused();
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("Enter");
  await expect(page.getByRole("complementary", { name: "Teach" })).toBeFocused();
  await page.keyboard.press("Tab");
  await page.keyboard.press("ArrowRight");
  await expect(page.getByRole("tabpanel", { name: "Link" })).toBeVisible();
  await page.keyboard.press("e");
  await expect(tools).toBeFocused();
  expect((await readRun(page))?.nowUs).toBe(1_000_000);
});

test("a link to a page that does not apply opens it", async ({ page }) => {
  await openPaused(page, "#/run/supervision-basics?lens=market");
  const navigation = page.getByRole("navigation");
  await expect(page.getByText("No market is running")).toBeVisible();
  await navigation.getByRole("button", { name: "Cluster" }).click();
  await expect(navigation.getByRole("button", { name: /Market|Consensus/ })).toHaveCount(0);
});

test("a locked scenario locks its parameters too", async ({ page }) => {
  await openPaused(page, "#/run/bottleneck?lock=scenario");
  await expect(page.getByRole("button", { name: /^Scenario/ })).toHaveCount(0);
  await page.getByRole("button", { name: "Tools" }).click();
  await expect(page.getByRole("menuitem", { name: /^Run details/ })).toBeVisible();
  await expect(page.getByRole("menuitem", { name: /^Parameters/ })).toHaveCount(0);
  await page.keyboard.press("Escape");
  await page.evaluate(() => window.mabeam?.session.openRun({ parameters: { serviceMs: 3 } }));
  await expect(page.getByText("has locked the scenario")).toBeVisible();
});

freshTest("the run goes on when the menus cannot be fetched", async ({ page }) => {
  await page.route("**/vendor-aria-*.js", (route) => route.abort());
  await page.goto("./#/run/supervision-basics");
  await page.getByRole("button", { name: "Share" }).click();
  await expect(page.getByText("The menu could not be loaded")).toBeVisible();
  await expect(page.getByRole("button", { name: "Pause" })).toBeEnabled();
});
