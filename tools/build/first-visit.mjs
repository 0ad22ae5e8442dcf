// Measures what a browser requests on a first visit to the landing page: the document, scripts, styles and data, for the
// page and its workers.
//
// Invariant: no request is counted by its time, which depends on the machine. The visit is stopped at the moment in
// question, and every request that the stopped page makes is counted.

import { FIRST_LIVE_EVENT, FIRST_PICTURE, measureFiles } from "./bundle-budget.mjs";

/**
 * @typedef {import("playwright").Page} Page
 * @typedef {import("playwright").Request} Request
 * @typedef {import("./bundle-budget.mjs").Download} Download
 */

/**
 * The first picture is prerendered, so it has to appear while all requests but the document's stay unanswered.
 *
 * @param {Page} page a new one
 * @param {string} address at which dist is served
 * @param {string} dist absolute
 * @returns {Promise<Download>}
 */
export async function measureFirstPicture(page, address, dist) {
  await page.route(
    (url) => url.href !== address,
    () => {},
  );
  const requests = await visit(page, address);
  await page.locator("#still .picture-container > svg:visible").first().waitFor();
  await page.waitForLoadState("domcontentloaded");
  await waitUntilIdle(page);
  return measureFiles(FIRST_PICTURE, dist, requestedFiles(requests, address));
}

/**
 * @param {Page} page a new one, with service workers blocked
 * @param {string} address at which dist is served
 * @param {string} dist absolute
 * @returns {Promise<Download>}
 */
export async function measureFirstLiveEvent(page, address, dist) {
  await page.addInitScript(stopAtFirstLiveEvent);
  const requests = await visit(page, address);
  await page.waitForFunction(() => performance.getEntriesByName("first-live-event").length > 0);
  await page.locator("#root main:not(:has(.page-waiting))").waitFor({ state: "attached" });
  // A file that arrives may ask for more.
  for (let answered = 0; answered < requests.length;) {
    answered = requests.length;
    await Promise.all(requests.map(async (request) => (await request.response())?.finished()));
    await waitUntilIdle(page);
  }
  return measureFiles(FIRST_LIVE_EVENT, dist, requestedFiles(requests, address));
}

/** Runs in the page, before its own code. */
function stopAtFirstLiveEvent() {
  const app =
    /** @type {{ mabeam?: { runStore: { getState(): { assigns: { run?: { events: number } } } } } }} */ (
      window
    );
  const isLive = () => (app.mabeam?.runStore.getState().assigns.run?.events ?? 0) > 0;
  // The worker sends no further frame until the last one is acknowledged (src/worker/worker-link.ts).
  MessagePort.prototype.postMessage = new Proxy(MessagePort.prototype.postMessage, {
    apply: (post, port, args) =>
      args[0]?.ack !== undefined && isLive() ? undefined : Reflect.apply(post, port, args),
  });
  // The page starts to prefetch its menus straight after this mark (src/dashboard/shell/app/start.tsx).
  const mark = performance.mark.bind(performance);
  performance.mark = (name, options) => {
    const entry = mark(name, options);
    if (name === "first-live-event") throw new Error("The measurement stops the page here.");
    return entry;
  };
}

/**
 * @param {Page} page
 * @param {string} address
 * @returns {Promise<readonly Request[]>} a list that grows with each request
 */
async function visit(page, address) {
  /** @type {Request[]} */
  const requests = [];
  page.on("request", (request) => requests.push(request));
  await page.goto(address, { waitUntil: "commit" });
  return requests;
}

/** @param {Page} page */
async function waitUntilIdle(page) {
  for (const worker of page.workers())
    await worker.evaluate(() => new Promise((resolve) => setTimeout(resolve)));
  await page.evaluate(
    () => new Promise((resolve) => requestAnimationFrame(() => requestIdleCallback(resolve))),
  );
}

/**
 * @param {readonly Request[]} requests
 * @param {string} address
 * @returns {string[]} paths relative to dist
 */
export function requestedFiles(requests, address) {
  return requests
    .map((request) => request.url())
    .filter((url) => url.startsWith(address))
    .map((url) => url.slice(address.length).replace(/\?.*/, "") || "index.html");
}
