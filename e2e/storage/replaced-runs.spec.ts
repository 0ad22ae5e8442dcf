/** The visitor's run stays theirs: late work leaves it alone, a replaced run has a way back, and the editor goes with its run. */

import { expect, type Page } from "playwright/test";
import { inPage, waitForRun, withoutTypeChecker } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";
import { advance, openPaused } from "../helpers/virtual-time.ts";

const editor = (page: Page) => page.getByRole("complementary", { name: "Code editor" });
const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });

test("Python that starts late leaves the next run alone", async ({ page, context }) => {
  const download = Promise.withResolvers<void>();
  await context.route(/pyodide.*\.wasm/, (route) => download.promise.then(() => route.continue()));
  await openPaused(page, "#/run/python-objective");
  await button(page, "Run an objective in Python").click();
  await expect(editor(page)).toContainText("Starting Python");
  await inPage(page, "session.openRun({ seed: 7 })");
  download.resolve();
  await expect(editor(page)).toContainText("Not run yet");
  expect(await inPage(page, "runStore.getState().code")).toBeUndefined();
  expect(await inPage(page, "uiStore.getState().notices")).toEqual([]);

  await inPage(page, 'session.openRun({ scenario: "bottleneck" })');
  await expect(editor(page)).toHaveCount(0);
});

test("Play a day offers the way back to the visitor's run", async ({ page }) => {
  await openPaused(page, "#/run/platform?lens=tuning");
  await advance(page, 1);
  await inPage(page, 'session.act({ kind: "crash_node", target: "n3" })');
  await advance(page, 1);
  const link = await inPage(page, "session.linkHash()");
  await button(page, "Play a day").click();
  await waitForRun(page, (run) => run.scenario === "tuning-day");
  await button(page, "Back to my run").click();
  await expect.poll(() => inPage(page, "session.linkHash()")).toBe(link);
  await expect(button(page, "Back to my run")).toHaveCount(0);
});

test("the editor and its notice return with their run, and leave with it", async ({ page }) => {
  const notice = page.getByText("This is your own version of");
  await withoutTypeChecker(page);
  await page.goto("./#/playground");
  await page.getByRole("button", { name: "Examples" }).first().click();
  await page.getByRole("menuitem", { name: /Your service in TypeScript/ }).click();
  await expect(editor(page)).toContainText("This is the code of the open run");
  await editor(page).getByRole("textbox").press("Control+Home");
  await page.keyboard.type("// my edit\n");
  await button(page, "Run").click();
  await expect(editor(page)).toContainText("This is the code of the open run");
  await expect
    .poll(async () => decodeURIComponent(page.url()))
    .toContain((await inPage<string>(page, "runStore.getState().code")).slice(-8));

  await page.reload();
  await expect(editor(page)).toContainText("// my edit");
  await expect(editor(page)).toContainText("This is the code of the open run");
  await expect(notice).toBeVisible();

  await editor(page)
    .getByRole("button", { name: /^Close/ })
    .click();
  await expect(editor(page)).toHaveCount(0);
  await button(page, "Edit code").press("Enter");
  await expect(editor(page)).toContainText("// my edit");

  await inPage(page, 'session.openRun({ scenario: "bottleneck" })');
  await expect(page).toHaveURL(/run\/bottleneck/);
  await expect(editor(page)).toHaveCount(0);
  await expect(notice).toHaveCount(0);
  await expect(button(page, "Edit code")).toHaveCount(0);

  await page.goBack();
  await expect(editor(page)).toContainText("// my edit");
});

test("the demo ends when another run is opened", async ({ page }) => {
  await openPaused(page, "#/run/platform");
  await button(page, "3-minute demo").click();
  const demo = page.getByRole("region", { name: "Demo" });
  await expect(demo).toHaveAttribute("data-opening", "false");
  await inPage(page, 'session.openRun({ scenario: "bottleneck" })');
  await expect(demo).toHaveCount(0);
  await waitForRun(page, (run) => run.scenario === "bottleneck");
});
