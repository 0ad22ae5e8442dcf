// The manual on a static host, in a sub-folder that the app's service worker controls.

import { expect, test } from "playwright/test";
import { serve } from "../../tools/static-server.mjs";
import { axeFindings } from "../helpers/axe.ts";
import { chooseFromMenu } from "../helpers/menus.ts";
import { openPage, waitForRun } from "../helpers/page.ts";
import { DIST, StaticHost } from "../helpers/static-host.ts";

const host = new StaticHost();
test.afterEach(() => host.stop());
test.use({ serviceWorkers: "allow", colorScheme: "dark" });

test("the manual opens, fits a phone and leads back to the dashboard", { tag: "@gate" }, async ({
  page,
  context,
}) => {
  const address = await host.start();
  await openPage(page, `${address}#/run/supervision-basics?v=8&t=0.1`);
  await page.evaluate(async () => {
    await navigator.serviceWorker.register("./sw.js");
    await navigator.serviceWorker.ready;
  });
  const [manual] = await Promise.all([context.waitForEvent("page"), chooseFromMenu(page, "Tools", "Manual")]);
  await manual.setViewportSize({ width: 390, height: 844 });
  await manual.getByRole("link", { name: "Contents" }).click();
  await manual.getByRole("navigation").getByRole("link", { name: "Train and predict" }).click();
  await manual.waitForURL(`${address}manual/train.html`);
  await expect(manual.getByRole("heading", { level: 1 })).toBeInViewport();
  await expect(manual.locator("html")).toHaveCSS("color-scheme", "dark");
  expect(await manual.evaluate(() => navigator.serviceWorker.controller !== null)).toBe(true);
  expect(await manual.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(390);
  expect(await axeFindings(manual)).toEqual([]);
  await expect(manual.getByRole("banner").getByRole("link", { name: "Dashboard" })).toHaveJSProperty(
    "href",
    address,
  );
});

test("an unknown page leads to the index, and an unknown anchor opens its page", async ({ page }) => {
  const server = await serve(DIST, { port: 0 });
  try {
    const manual = `${server.url}manual/`;
    for (const unknown of ["gone.html#section", "tools/manual/gone.html"]) {
      await page.goto(manual + unknown, { waitUntil: "commit" });
      await page.waitForURL(`${manual}index.html`);
    }
    await page.goto(`${manual}train.html#gone`);
    await expect(page.getByRole("heading", { level: 1 })).toBeInViewport();
    await expect(page).toHaveURL(`${manual}train.html#gone`);
  } finally {
    await server.close();
  }
});

test("both searches find the manual's text, also offline, and a scenario's id opens its run", async ({
  page,
}) => {
  const address = await host.start();
  await page.goto(`${address}manual/index.html`);
  await page.evaluate(() => navigator.serviceWorker.ready);
  const find = async (words: string) => {
    await page.keyboard.press("Control+k");
    await page.keyboard.type(words);
    return page.getByRole("dialog", { name: "Search" }).getByRole("link");
  };
  await expect((await find("grading")).first()).toContainText("Check and grade labs");
  expect(await axeFindings(page)).toEqual([]);
  await page.keyboard.press("Enter");
  await page.waitForURL(`${address}manual/grading.html`);

  await page.goto(`${address}manual/reference/scenarios.html`);
  await page.getByRole("link", { name: "weighted-voting", exact: true }).click();
  expect((await waitForRun(page, (run) => run.scenario === "weighted-voting")).parameters).toMatchObject({
    tuning: "off",
  });

  await page.evaluate(async () => {
    await navigator.serviceWorker.register("./sw.js");
    await navigator.serviceWorker.ready;
  });
  await expect
    .poll(() =>
      page.evaluate(async () => (await caches.match("manual/search-index.json", { ignoreVary: true }))?.ok),
    )
    .toBe(true);
  // The run may start before the page has mounted and listens for keys.
  await expect(page.locator("#still")).toHaveCount(0);
  host.stop();
  await page.keyboard.press("Control+k");
  await page.getByRole("combobox", { name: "Command" }).fill("grading");
  await expect(page.getByRole("option", { name: /^Manual\s*Check and grade labs/ }).first()).toBeVisible();
});
