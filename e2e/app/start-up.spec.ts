/** How the build is split into files (tools/build/chunks.mjs): a first visit keeps its size budgets, and each file loads. */

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "playwright/test";
import { describeDownload, isWithinBudget } from "../../tools/build/bundle-budget.mjs";
import { measureFirstLiveEvent, measureFirstPicture } from "../../tools/build/first-visit.mjs";
import { headless } from "../helpers/headless.ts";
import { inPage, openPage } from "../helpers/page.ts";
import { DIST, StaticHost } from "../helpers/static-host.ts";
import { openPaused, seek } from "../helpers/virtual-time.ts";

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

test("the requests before the first picture are within their budget", { tag: "@gate" }, async ({ page }) => {
  const download = await measureFirstPicture(page, address, DIST);
  expect(download.files.map(({ file }) => file)).toEqual(
    expect.arrayContaining(["index.html", expect.stringMatching(/^assets\/index-.*\.js$/)]),
  );
  expect(isWithinBudget(download), describeDownload(download)).toBe(true);
});

test("the requests before the first live event are within their budget", { tag: "@gate" }, async ({
  page,
}) => {
  const download = await measureFirstLiveEvent(page, address, DIST);
  const files = download.files.map(({ file }) => file);
  // The host's log shows that no request of the worker was missed.
  const served = host.requests.map(({ file }) => file).filter((file) => file.startsWith("assets/"));
  expect(served).toContainEqual(expect.stringContaining("digits"));
  expect(files).toEqual(expect.arrayContaining(served));
  expect(files.filter((file) => file.startsWith("assets/optional."))).toEqual([]);
  expect(isWithinBudget(download), describeDownload(download)).toBe(true);
  expect(files.length, files.join("\n")).toBeLessThanOrEqual(25);
});

test("a run with live tuning and a test suite has the hash of the command line", async ({ page }, info) => {
  await openPaused(page, `${address}#/run/platform?seed=42&t=1&set=with:serving`);
  await inPage(page, 'session.act({ kind: "run_tests", target: "n1", suite: "overhead" })');
  const { hash } = await seek(page, 3);
  const journal = info.outputPath("journal.json");
  writeFileSync(journal, await inPage(page, "client.journal().then(({ value }) => JSON.stringify(value))"));
  expect(headless("run", "--input", journal)).toMatchObject({ hash, hashMatchesJournal: true });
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
  const chunks = Object.values<{ file: string; isWorker?: boolean }>(JSON.parse(manifest)).filter(
    ({ file }) => file.endsWith(".js") && !file.includes(".worker-"),
  );
  const pageUrls = chunks.filter(({ isWorker }) => !isWorker).map(({ file }) => address + file);
  const workerUrls = chunks.filter(({ isWorker }) => isWorker).map(({ file }) => address + file);
  expect(Math.min(pageUrls.length, workerUrls.length)).toBeGreaterThan(0);

  await openPage(page, `${address}#/run/learning-cluster?t=0.1`);
  expect(await page.evaluate(failedImports, pageUrls)).toEqual([]);
  expect(await page.workers()[0]?.evaluate(failedImports, workerUrls)).toEqual([]);
});
