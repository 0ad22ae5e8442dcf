// Drags the landing page's timeline to its start and back, and times the animation frames that show a new moment.
import { chromium } from "playwright";
import { launchArguments } from "../browser.mjs";
import { isAtRest } from "./frames.mjs";

const GAP_MAX_MS = 100;
const VIRTUAL_SECONDS = Number(process.env["DRAG_GOAL_SECONDS"] ?? 600);
const DRAG_MS = 8_000;

/**
 * @param {string} executablePath
 * @param {string} url
 * @returns {Promise<readonly import("./main.mjs").Row[]>}
 */
export async function dragGoals(executablePath, url) {
  const browser = await chromium.launch({ executablePath, args: launchArguments() });
  try {
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, serviceWorkers: "block" });
    await runLandingPage(page, url, VIRTUAL_SECONDS);
    await page.waitForFunction(isAtRest, VIRTUAL_SECONDS * 1e6, { timeout: 0, polling: 500 });
    const gapsMs = (await drag(page)).sort((a, b) => a - b);
    const at = (/** @type {number} */ share) =>
      Math.round(gapsMs[Math.ceil(share * gapsMs.length) - 1] ?? DRAG_MS);
    const cells = [`≤ ${GAP_MAX_MS} ms`, `median ${at(0.5)} ms, p95 ${at(0.95)} ms, longest ${at(1)} ms`];
    return [
      { table: "Goals", name: "Timeline dragged, time between frames", cells, holds: at(1) <= GAP_MAX_MS },
    ];
  } finally {
    await browser.close();
  }
}

/**
 * Opens the landing page and starts it running to a virtual time at full speed.
 *
 * @param {import("playwright").Page} page
 * @param {string} url
 * @param {number} seconds
 */
async function runLandingPage(page, url, seconds) {
  await page.goto(url);
  await page.waitForFunction(() => (window.mabeam?.runStore.getState().assigns.run?.nowUs ?? 0) > 0);
  await page.evaluate(async (us) => {
    await window.mabeam?.session.transport({ kind: "speed", speed: Number.POSITIVE_INFINITY });
    await window.mabeam?.session.transport({ kind: "run_until", us });
  }, seconds * 1e6);
}

/** @param {import("playwright").Page} page */
async function drag(page) {
  const box = await page.getByRole("slider", { name: "Timeline position" }).boundingBox();
  const end = await page.locator(".strip-now").boundingBox();
  if (box === null || end === null) throw new Error("the timeline is not there");
  const moveTo = (/** @type {number} */ share) =>
    page.mouse.move(box.x + (0.02 + 0.96 * share) * (end.x - box.x), box.y + box.height / 2);
  await moveTo(1);
  await page.mouse.down();
  const gapsMs = page.evaluate(gapsBetweenMoments, DRAG_MS);
  const startMs = performance.now();
  for (let ms = 0; ms < DRAG_MS; ms = performance.now() - startMs)
    await moveTo(Math.abs(1 - (2 * ms) / DRAG_MS));
  await page.mouse.up();
  return gapsMs;
}

/**
 * Runs in the page.
 *
 * @param {number} forMs
 */
async function gapsBetweenMoments(forMs) {
  const nowUs = () => window.mabeam?.runStore.getState().assigns.run?.nowUs;
  const gapsMs = [];
  let shown = { us: nowUs(), atMs: performance.now() };
  for (const endMs = shown.atMs + forMs; performance.now() < endMs; ) {
    await new Promise(requestAnimationFrame);
    if (nowUs() === shown.us) continue;
    gapsMs.push(performance.now() - shown.atMs);
    shown = { us: nowUs(), atMs: performance.now() };
  }
  return [...gapsMs, performance.now() - shown.atMs];
}
