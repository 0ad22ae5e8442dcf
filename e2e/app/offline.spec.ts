/** The page on any static host: in a sub-folder, without special headers, and without network from the second visit on. */

import { readFileSync } from "node:fs";
import { expect, type Page, test } from "playwright/test";
import { openPage, skipOfflineDelay, waitForRun } from "../helpers/page.ts";
import { StaticHost } from "../helpers/static-host.ts";

const host = new StaticHost();
let address = "";
test.beforeEach(async () => {
  host.requests.length = 0;
  address = await host.start();
});
test.afterEach(() => host.stop());

test.use({ serviceWorkers: "allow" });

function loadedFonts(page: Page): Promise<string[]> {
  return page.evaluate(() =>
    [...document.fonts].flatMap(({ status, family }) => (status === "loaded" ? family : [])),
  );
}

test("works from a sub-folder without special headers, and on the second visit without network", {
  tag: "@gate",
}, async ({ page, context }) => {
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
  await expect.poll(() => loadedFonts(page)).toEqual(["Geist"]);
  await page.keyboard.press("5");
  await expect(page.getByRole("main", { name: "Telemetry page" }).getByRole("figure").first()).toBeVisible();

  // The first visit used nothing of the demo: neither the platform nor its Telemetry rows.
  await page.getByRole("button", { name: "3-minute demo" }).click();
  await page.getByRole("button", { name: "Take over" }).click();
  await expect(page.locator(".demo-caption")).toContainText("learn to read handwriting");
  const [notes] = await Promise.all([page.waitForEvent("popup"), page.keyboard.press("n")]);
  await expect(notes.getByText("Time and network are simulated")).toBeVisible();
  const subjects = {
    draw: ".predict-pad",
    supervisor: ".supervisors",
    registry: ".ownership",
    roadmap: ".roadmap",
    contest: ".decisions-frame",
    log: ".decision-log",
    rewind: ".board-rows",
    end: '.tuning-totals [data-run="best"]',
  };
  const demo = page.locator(".demo");
  for (const [id, subject] of Object.entries(subjects)) {
    for (
      let at = await demo.getAttribute("data-scene");
      at !== id;
      at = await demo.getAttribute("data-scene")
    ) {
      await notes.getByRole("button", { name: "Next" }).click();
      await expect(demo).not.toHaveAttribute("data-scene", at ?? "");
    }
    await expect(page.locator(subject)).toBeVisible();
  }
  expect(outside).toEqual([]);
});

test("a lab's link installs the offline copy, although its run never starts", async ({ page, context }) => {
  await page.clock.install();
  await page.goto(`${address}#/labs/reliable-broadcast`);
  const check = page.getByRole("button", { name: "Check", exact: true });
  await expect(check).toBeVisible();
  await page.clock.fastForward(10_000);
  const parts =
    readFileSync("dist/sw.js", "utf8").match(/assets\/optional\.(labs|editor|sandbox)\.[^"]+/g) ?? [];
  const hasParts = async (files: string[]) =>
    (await Promise.all(files.map((file) => caches.match(file)))).every(Boolean);
  await expect.poll(() => page.evaluate(hasParts, [...parts])).toBe(true);
  host.stop();
  await context.setOffline(true);
  await page.reload();
  await expect(check).toBeVisible();
});

test("the Playground runs new code without network after its first use", async ({ page, context }) => {
  await page.clock.install();
  const used = new Set<string>();
  page.on("request", (request) => void (request.url().includes("/optional.") && used.add(request.url())));
  await page.goto(`${address}#/playground`);
  const answer = page.locator(".console [data-kind=result]").last();
  await expect(answer).toHaveText("1");
  await skipOfflineDelay(page);
  await page.evaluate(() => navigator.serviceWorker.ready);
  const notCached = async (files: string[]) =>
    (await Promise.all(files.map(async (file) => ((await caches.match(file)) ? [] : file)))).flat();
  await expect.poll(() => page.evaluate(notCached, [...used])).toEqual([]);
  host.stop();
  await context.setOffline(true);
  await page.goto(`${address}?from=elsewhere#/playground`);
  await expect(answer).toHaveText("1");
  await page
    .getByRole("textbox", { name: /^Code of/ })
    .fill("{:ok, jar} = Agent.start(fn -> 42 end)\nAgent.get(jar, & &1)");
  await page.getByRole("button", { name: "Run", exact: true }).click();
  await expect(answer).toHaveText("42");
  await expect(page.getByRole("figure", { name: "Sequence diagram" })).toContainText("reply 42");
});

test("a page of the manual keeps itself for use offline, and downloads nothing of the app", async ({
  page,
  context,
}) => {
  await page.goto(`${address}manual/labs.html`);
  const isKept = async () =>
    (await Promise.all([location.href, "manual.css", "geist.woff2"].map((file) => caches.match(file)))).every(
      Boolean,
    );
  await expect.poll(() => page.evaluate(isKept)).toBe(true);
  await page.evaluate(() => navigator.serviceWorker.ready);
  expect(host.requests.filter(({ file }) => !/^(manual\/|sw\.js|icon\.svg)/.test(file))).toEqual([]);
  const title = await page.title();
  host.stop();
  await context.setOffline(true);
  await page.reload();
  await expect(page).toHaveTitle(title);
  await expect.poll(() => loadedFonts(page)).toEqual(["Geist"]);
});

test("an embedded run that stands at its start, and the join page, register the service worker", async ({
  page,
}) => {
  await page.clock.install();
  await page.addInitScript(() => {
    navigator.serviceWorker.register = async (script) => {
      document.documentElement.dataset["registered"] = new URL(script, location.href).href;
      throw new Error("Installing is tested above.");
    };
  });
  for (const path of ["#/run/supervision-basics?v=8&t=0&embed=1", "join/index.html"]) {
    await page.goto(address + path);
    await expect(page.getByRole("button").first()).toBeVisible();
    await page.waitForFunction(() => document.getElementById("still") === null);
    await page.clock.fastForward(10_000);
    await expect(page.locator("html")).toHaveAttribute("data-registered", `${address}sw.js`);
  }
});

test("a page whose program does not arrive says so instead of standing still", async ({ page }) => {
  await page.route("**/assets/index-*.js", (route) => route.fulfill({ status: 404 }));
  await page.goto(address);
  await expect(page.getByRole("status").filter({ hasText: "Reload to try again" })).toBeVisible();
  await expect(page.getByText("Starting the cluster")).toHaveCount(0);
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
  await expect(page.getByRole("status").filter({ hasText: "could not start" })).toBeVisible();
  await expect(page.getByText("Starting the cluster")).toHaveCount(0);
});
