// "Tune it yourself": a round with keys, its link in a fresh browser, and the way back to the visitor's own run.

import { expect, type Page } from "playwright/test";
import { axeFindings } from "../helpers/axe.ts";
import { readRun } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";
import { openPaused, seek } from "../helpers/virtual-time.ts";

test.use({ viewport: { width: 1366, height: 650 } });

const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });
const slider = (page: Page) => page.getByRole("slider", { name: "Batch size" });
const scores = (page: Page) => page.getByRole("list", { name: "Scores" }).getByRole("listitem");
/** Three runs of 32 s have to be computed. */
const COMPUTED = { timeout: 240_000 };

test("the visitor's run comes back after a round, by Back and after a reload", { tag: "@gate" }, async ({
  page,
}) => {
  await openPaused(page, "");
  await seek(page, 1);
  await button(page, "Crash the leader").click();
  await expect(page).toHaveURL(/:kill:n\d/);
  const { nowUs, hash } = await seek(page, 1.5);
  // Back returns to the address, which follows a seek after a moment.
  await expect(page).toHaveURL(/[?&]t=1\.5(&|$)/);
  await button(page, "Tune it yourself").press("Enter");
  await expect(slider(page)).toBeFocused();
  await expect(page).not.toHaveURL(/:kill:n\d/);
  await page.goBack();
  await expect.poll(() => readRun(page)).toMatchObject({ nowUs, hash });

  await button(page, "Tune it yourself").click();
  await expect(button(page, "Start")).toBeEnabled();
  await slider(page).press("End");
  await expect(page).toHaveURL(/set_config/);
  await page.reload();
  await expect(button(page, "Start")).toBeEnabled();
  await expect(slider(page)).toHaveText("32");
  await button(page, "Back to my run").press("Enter");
  await expect.poll(() => readRun(page)).toMatchObject({ nowUs, hash });
  await expect(page.getByRole("main")).toBeFocused();
});

test("a player who prepares wins at a price, and the link shows the same three figures", async ({
  page,
  browser,
}) => {
  test.setTimeout(600_000);
  await openPaused(page, "");
  await seek(page, 1);
  await button(page, "Tune it yourself").click();
  await expect(button(page, "Start")).toBeEnabled();
  for (const key of ["PageUp", "PageUp", "ArrowLeft", "ArrowLeft"]) await page.keyboard.press(key);
  await expect(page).toHaveURL(/value~16|&x=/);
  for (const atS of [12, 16, 20, 24, 32]) await seek(page, atS);
  await expect(page.locator(".challenge-status")).toHaveText(
    /You beat the agents\. The price: .* \d+.ms longer/,
    COMPUTED,
  );
  expect(await axeFindings(page)).toEqual([]);
  await expect(page).toHaveURL(/&t=32&/);
  const [link, figures] = [page.url(), await scores(page).allTextContents()];
  await button(page, "Try again").click();
  await expect(button(page, "Start")).toBeEnabled();
  await expect(slider(page)).toHaveText("2");

  const fresh = await browser.newPage({ serviceWorkers: "block" });
  await fresh.goto(link);
  await expect(scores(fresh)).toHaveText(figures, COMPUTED);
  await button(fresh, "Watch the agents").click();
  await expect(button(fresh, "End the surge")).toBeVisible(COMPUTED);
  await fresh.close();
});

test("a round is about the setting chosen on the card, and its link remembers that", async ({ page }) => {
  await openPaused(page, "");
  await seek(page, 1);
  await page.getByRole("combobox", { name: "Setting shown" }).selectOption("inference_pool_size");
  await expect(page.getByRole("combobox", { name: "Setting shown" })).toHaveValue("inference_pool_size");
  await button(page, "Tune it yourself").click();
  await expect(button(page, "Start")).toBeEnabled();
  const poolSize = page.getByRole("slider", { name: "Pool size" });
  await poolSize.press("End");
  await expect(page).toHaveURL(/set_config/);
  await page.reload();
  await expect(poolSize).toBeVisible();
});
