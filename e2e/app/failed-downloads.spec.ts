/** Downloads that fail where there is no service worker, as on plain http in a classroom. */

import { expect, type Page, test } from "playwright/test";
import { axeFindings } from "../helpers/axe.ts";
import { waitForRun } from "../helpers/page.ts";

const isThere = (run: { readonly nowUs: number }): boolean => run.nowUs === 1_000_000;
const tryAgain = (page: Page) => page.getByRole("button", { name: "Try again" });

/** Not `openPage`, which fails on the console error of a failed request. */
async function open(page: Page): Promise<void> {
  await page.goto("./#/run/supervision-basics?v=8&t=1");
  await waitForRun(page, isThere);
  await expect(page.locator("#still")).toHaveCount(0);
  await page.waitForLoadState("networkidle");
}

test("offline, a panel and a page fail in their own places, and load once the server is back", async ({
  page,
}) => {
  await open(page);
  await page.route("**/*", (route) => route.abort());
  await page.keyboard.press("e");
  const panel = page.getByRole("complementary", { name: "Teach" });
  await expect(panel).toContainText("Teach could not be loaded: you are offline");
  await expect(tryAgain(page)).toBeFocused();
  expect(await axeFindings(page)).toEqual([]);
  await page.keyboard.press("5");
  await expect(page.getByRole("main")).toContainText("This page could not be loaded: you are offline");
  await expect(page.getByRole("button", { name: "Play", exact: true })).toBeEnabled();

  await page.unrouteAll();
  await panel.getByRole("button", { name: "Try again" }).click();
  await expect(page.locator(".teach-body"), "with its style sheet").toHaveCSS("display", "flex");
  // A second copy of the inlined sheet would come after the components' sheets, and win over them.
  await expect(page.locator('link[rel="stylesheet"][href*="/index-"]')).toHaveCount(0);
  await expect(page.getByRole("main", { name: "Telemetry page" }).getByRole("figure").first()).toBeVisible();
  await expect(tryAgain(page)).toHaveCount(0);
  await waitForRun(page, isThere);
});

test("where the browser remembers a failed import, Try again reloads with the run and the panel", async ({
  page,
}) => {
  await open(page);
  let isRemembered = true;
  page.on("load", () => {
    isRemembered = false;
  });
  await page.route("**/break-panel-*.js", (route) => (isRemembered ? route.abort() : route.continue()));
  await page.keyboard.press("d");
  await expect(page.getByRole("alert")).toContainText(
    "The fault panel could not be loaded: the download failed",
  );
  await page.keyboard.press("Enter");
  await expect(page.getByRole("heading", { name: "Inject fault" })).toBeVisible();
  await waitForRun(page, isThere);
});

test("a link whose scenario the worker cannot fetch is kept, and opens at the next try", {
  tag: "@gate",
}, async ({ page, context }) => {
  await context.route("**/scenario.backpressure.*", (route) => route.abort());
  await page.goto("./#/run/bottleneck?v=8&seed=7&t=1&do=0.5:kill:n1");
  await expect(page.getByRole("log", { name: "Notices" })).toContainText("This run could not be loaded");
  await context.unrouteAll();
  await tryAgain(page).last().click();
  expect((await waitForRun(page, isThere)).scenario).toBe("bottleneck");
  expect(await page.evaluate(() => window.mabeam?.client.inputs().length)).toBe(1);
});
