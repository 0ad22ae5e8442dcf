// The manual on a static host, in a sub-folder that the app's service worker controls.

import { expect, test } from "playwright/test";
import { axeFindings } from "./axe.ts";
import { chooseFromMenu } from "./frame.ts";
import { openPage } from "./page.ts";
import { StaticHost } from "./static-host.ts";

const host = new StaticHost();
test.afterEach(() => host.stop());
test.use({ serviceWorkers: "allow", colorScheme: "dark" });

test("the Course menu opens the manual, which fits a phone and leads back to the dashboard", async ({
  page,
  context,
}) => {
  const address = await host.start();
  await openPage(page, `${address}#/run/supervision-basics?t=0.1`);
  await page.evaluate(async () => {
    await navigator.serviceWorker.register("./sw.js");
    await navigator.serviceWorker.ready;
  });
  const [manual] = await Promise.all([
    context.waitForEvent("page"),
    chooseFromMenu(page, "Tools", "Manual"),
  ]);
  await manual.setViewportSize({ width: 390, height: 844 });
  await manual.getByRole("link", { name: "Contents" }).click();
  await manual.getByRole("navigation").getByRole("link", { name: "Model report" }).click();
  await manual.waitForURL(`${address}manual/report.html`);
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
