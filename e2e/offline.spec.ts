/** The page on any static host: in a sub-folder, without special headers, and without network from the second visit on. */

import { expect, test } from "playwright/test";
import { openPage, skipOfflineDelay, waitForRun } from "./page.ts";
import { StaticHost } from "./static-host.ts";

const host = new StaticHost();
let address = "";
test.beforeEach(async () => {
  address = await host.start();
});
test.afterEach(() => host.stop());

test.use({ serviceWorkers: "allow" });

test("works from a sub-folder without special headers, and on the second visit without network", async ({
  page,
  context,
}) => {
  await page.clock.install();
  const outside: string[] = [];
  page.on("request", (request) => {
    const url = request.url();
    if (!url.startsWith(address) && !url.startsWith("blob:") && !url.startsWith("data:")) outside.push(url);
  });
  await openPage(page, `${address}#/run/learning-cluster?seed=7&t=2`);
  const isThere = (run: { readonly nowUs: number }): boolean => run.nowUs === 2_000_000;
  const seen = await waitForRun(page, isThere);
  await skipOfflineDelay(page);
  await page.evaluate(() => navigator.serviceWorker.ready);
  host.stop();
  await context.setOffline(true);
  await openPage(page, `${address}?from=elsewhere#/run/learning-cluster?seed=7&t=2`);
  expect((await waitForRun(page, isThere)).hash).toBe(seen.hash);
  await page.keyboard.press("5");
  await expect(page.getByRole("main", { name: "Telemetry page" }).getByRole("figure").first()).toBeVisible();

  // The first visit used nothing of the demo: neither the platform nor the workers that record both stages.
  await page.getByRole("button", { name: "3-minute demo" }).click();
  await expect(page.locator(".demo-caption")).toContainText("Draw one digit");
  const [notes] = await Promise.all([page.waitForEvent("popup"), page.keyboard.press("n")]);
  await expect(notes.getByText("Ask someone to draw")).toBeVisible();
  for (let step = 1; step < 6; step++) await notes.getByRole("button", { name: "Next step" }).click();
  await expect(page.locator(".demo-replay .topic-outcome")).toContainText("at stage 4 they restart");
  expect(outside).toEqual([]);
});

test("a page whose program does not arrive says so instead of standing still", async ({ page }) => {
  await page.route("**/assets/index-*.js", (route) => route.fulfill({ status: 404 }));
  await page.goto(address);
  await expect(page.getByRole("status")).toContainText("Reload to try again");
});

test("a page that cannot be put together says so as well", async ({ page }) => {
  await page.addInitScript(() => {
    const match = window.matchMedia.bind(window);
    // Breaks only the app's own start-up: with the light theme chosen, the script in index.html skips this media query.
    localStorage.setItem("mabeam.preferences", '{"themeChoice":"light"}');
    window.matchMedia = (query) => {
      if (query.includes("dark")) throw new Error("no such thing here");
      return match(query);
    };
  });
  await page.goto(address);
  await expect(page.getByRole("status")).toContainText("could not start");
});
