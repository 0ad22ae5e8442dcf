/** How the build is split into files (tools/build/chunks.mjs): a first visit needs few of them, and each of them loads. */

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "playwright/test";
import { openPage } from "./page.ts";
import { DIST, StaticHost } from "./static-host.ts";

let host: StaticHost;
let address = "";
test.beforeEach(async () => {
  host = new StaticHost();
  // As on GitHub Pages.
  host.headers = { "cache-control": "max-age=600" };
  address = await host.start();
});
test.afterEach(async ({ page }) => {
  // A page that is still loading would log errors once its host is gone.
  await page.close();
  host.stop();
});

test("the landing page makes at most 25 requests before its first live event", async ({ page }) => {
  await openPage(page, address);
  const mark = await page.waitForFunction(() => {
    const [entry] = performance.getEntriesByName("first-live-event");
    return entry && performance.timeOrigin + entry.startTime;
  });
  const liveAtMs = Number(await mark.jsonValue());
  const files = host.requests.filter(({ atMs }) => atMs <= liveAtMs).map(({ file }) => file);
  expect(files).toContainEqual(expect.stringContaining("digits"));
  expect(files.length, files.join("\n")).toBeLessThanOrEqual(25);
});

/** Runs in the page or in a worker. */
async function failedImports(urls: readonly string[]): Promise<string[]> {
  const failures: string[] = [];
  await Promise.all(urls.map((url) => import(url).catch((error) => failures.push(`${url}: ${error}`))));
  return failures;
}

// Grouping changes the order in which modules are evaluated, which can break an import cycle in rarely used code.
test("every chunk of the page and of the simulation worker can be evaluated", { tag: "@gate" }, async ({
  page,
}) => {
  const manifest = readFileSync(join(DIST, ".vite/manifest.json"), "utf8");
  const ofPage = new Set(Object.values<{ file: string }>(JSON.parse(manifest)).map(({ file }) => file));
  const chunks = readdirSync(join(DIST, "assets"))
    .filter((name) => name.endsWith(".js") && !name.includes(".worker-"))
    .map((name) => `assets/${name}`);
  const pageUrls = chunks.filter((file) => ofPage.has(file)).map((file) => address + file);
  const workerUrls = chunks.filter((file) => !ofPage.has(file)).map((file) => address + file);
  expect(Math.min(pageUrls.length, workerUrls.length)).toBeGreaterThan(0);

  await openPage(page, `${address}#/run/learning-cluster?t=0.1`);
  expect(await page.evaluate(failedImports, pageUrls)).toEqual([]);
  expect(await page.workers()[0]?.evaluate(failedImports, workerUrls)).toEqual([]);
});
