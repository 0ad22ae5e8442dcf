// Measures the time to the first live event, and the input latency while a thousand processes run.
import { chromium, devices } from "playwright";
import { launchArguments, withoutCostlyFeatures } from "../browser.mjs";
import { slowLine } from "./slow-line.mjs";

const VISITS = 5;
/** Lighthouse's phone: a slow 4G connection, and a processor a quarter as fast. */
const PHONE = { roundTripMs: 150, bytesPerSecond: 1_638_400 / 8, slowdown: 4 };
const THOUSAND = "#/run/million?set=processes:1000&speed=1";
/** Shortcuts that switch pages, mixed with keys that select things and pause or play the run. */
const KEYS = [
  "2",
  "ArrowDown",
  "3",
  "ArrowDown",
  "7",
  "Space",
  "Space",
  "6",
  "Space",
  "Space",
  "1",
  "Tab",
  "ArrowRight",
  "Enter",
  "?",
  "Escape",
];

/**
 * @param {string} executablePath
 * @param {string} url
 * @returns {Promise<readonly import("./main.mjs").Row[]>}
 */
export async function liveGoals(executablePath, url) {
  const browser = await chromium.launch({
    executablePath,
    args: [...launchArguments(), withoutCostlyFeatures],
  });
  try {
    const [phone = Number.NaN] = await startUpTimes(browser, [url], "phone");
    const [desktop = Number.NaN] = await startUpTimes(browser, [url], "desktop");
    const answer = await slowestAnswer(browser, url + THOUSAND);
    return [
      row("First live event, phone", phone, 2_500),
      row("First live event, desktop", desktop, 1_500),
      row("Response to a click, 1,000 processes", answer, 100),
    ];
  } finally {
    await browser.close();
  }
}

/**
 * @param {string} name
 * @param {number} ms
 * @param {number} limitMs
 * @returns {import("./main.mjs").Row}
 */
function row(name, ms, limitMs) {
  return { table: "Goals", name, cells: [`≤ ${limitMs} ms`, `${Math.round(ms)} ms`], holds: ms <= limitMs };
}

/**
 * The median time to the first live event at each address, in ms. The visits alternate, so that other load on the machine
 * affects all addresses alike.
 *
 * @param {import("playwright").Browser} browser
 * @param {readonly string[]} urls of servers on this machine
 * @param {"phone" | "desktop"} device
 * @returns {Promise<number[]>}
 */
export async function startUpTimes(browser, urls, device) {
  const sites = urls.map((url) => ({ url, timesMs: /** @type {number[]} */ ([]) }));
  for (let visit = 0; visit < VISITS; visit++)
    for (const { url, timesMs } of sites)
      timesMs.push(await (device === "phone" ? visitByPhone(browser, url) : firstLiveEvent(browser, url, 1)));
  return sites.map(({ timesMs }) => timesMs.sort((a, b) => a - b)[VISITS >> 1] ?? Number.NaN);
}

/**
 * Each visit gets a line of its own, since the bytes that an earlier one left queued would delay it.
 *
 * @param {import("playwright").Browser} browser
 * @param {string} url
 */
async function visitByPhone(browser, url) {
  const line = await slowLine({ port: Number(new URL(url).port), ...PHONE });
  try {
    return await firstLiveEvent(browser, `http://localhost:${line.port}/`, PHONE.slowdown);
  } finally {
    line.close();
  }
}

/**
 * Milliseconds from the start of a first visit to the paint of the first simulated event.
 *
 * @param {import("playwright").Browser} browser
 * @param {string} url
 * @param {number} slowdown of the page's thread
 */
async function firstLiveEvent(browser, url, slowdown) {
  // Block the service worker: its precaching would still use bandwidth while the next visit is measured.
  const context = await browser.newContext({
    ...(slowdown === 1 ? {} : devices["Moto G4"]),
    serviceWorkers: "block",
  });
  const page = await context.newPage();
  const session = await context.newCDPSession(page);
  await session.send("Emulation.setCPUThrottlingRate", { rate: slowdown });
  await page.goto(url);
  const mark = await page.waitForFunction(
    () => performance.getEntriesByName("first-live-event")[0]?.startTime,
    undefined,
    // By default it polls in every frame, which takes time from the page.
    { polling: 250 },
  );
  const ms = Number(await mark.jsonValue());
  await context.close();
  return ms;
}

/**
 * The longest time from a press to the next paint, as browsers themselves report it (event timing), in ms.
 *
 * @param {import("playwright").Browser} browser
 * @param {string} address
 */
async function slowestAnswer(browser, address) {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  await page.addInitScript(() => {
    const slowest = { ms: 0 };
    Object.assign(window, { slowest });
    new PerformanceObserver((list) => {
      for (const { duration } of list.getEntries()) slowest.ms = Math.max(slowest.ms, duration);
    }).observe(
      /** @type {PerformanceObserverInit} */ ({ type: "event", durationThreshold: 16, buffered: true }),
    );
  });
  await page.goto(address);
  await page.waitForFunction(() => performance.getEntriesByName("first-live-event").length > 0);
  for (const key of KEYS) {
    await page.keyboard.press(key);
    await page.waitForTimeout(300);
  }
  const ms = await page.evaluate(
    () => /** @type {{ slowest: { ms: number } }} */ (/** @type {unknown} */ (window)).slowest.ms,
  );
  await page.close();
  return ms;
}
