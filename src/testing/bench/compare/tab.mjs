// A tab of Chromium with a run in it, driven through `window.mabeam`, which every released version has.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { chromium } from "playwright";
import { findBrowser, launchArguments, withoutCostlyFeatures } from "../../../../tools/browser.mjs";
import { serve } from "../../../../tools/static-server.mjs";

/** @typedef {import("playwright").Page} Page */
/** @typedef {import("#worker/protocol.ts").Transport} Transport */

/**
 * A landing run. `t` opens it paused, so that both sides start from the same moment. Releases 0.6.0 and 0.7.0 need the first
 * setting to behave as later ones do, which ignore it.
 */
export const LANDING_LINK = `#/run/platform?v=6&seed=42&lens=overview&t=0.001&set=${[
  "edition:5;with:serving;learningRate:0.4;momentum:0.9;batchSize:16;taskEveryMs:500;networkVariables:on",
  "initialHiddenUnits:48;trainingShards:1;drawnDigits:on;examplesPerTask:192;warmUpTasks:2",
  "requestsPerSecond:100;trafficPattern:varying;maxBatchSize:2;canaryPercent:50;canaryRequests:30",
].join(";")}`;

export const DESKTOP = { viewport: { width: 1440, height: 900 } };

/** A little longer than a run takes to count as untouched. */
const UNTOUCHED_MS = 301_000;
/** The page has finished with the last frame by then. */
const REST_MS = 200;

/**
 * Opens a link in a new browser, and waits until the live page is shown. The profile is on disk, because a private one keeps
 * the origin's files in memory.
 *
 * @template T
 * @param {string} dist
 * @param {string} link
 * @param {(page: Page, profile: string) => Promise<T>} use
 * @param {import("playwright").BrowserContextOptions} [screen]
 */
export async function withTab(dist, link, use, screen = DESKTOP) {
  const profile = mkdtempSync(join(tmpdir(), "mabeam-profile-"));
  const context = await chromium.launchPersistentContext(profile, {
    executablePath: await findBrowser(),
    // A pixel ratio that is only emulated would hide what a real one costs.
    args: [
      ...launchArguments(),
      withoutCostlyFeatures,
      `--force-device-scale-factor=${screen.deviceScaleFactor ?? 1}`,
    ],
    ...screen,
    serviceWorkers: "block",
  });
  const server = await serve(dist, { port: 0 });
  try {
    const page = context.pages()[0] ?? (await context.newPage());
    await page.goto(server.url + link);
    await page.waitForFunction(
      () =>
        !document.getElementById("still") &&
        window.mabeam?.runStore.getState().assigns.run?.seekPercent === null,
      undefined,
      { polling: 100, timeout: 120_000 },
    );
    return await use(page, profile);
  } finally {
    await context.close();
    await server.close();
    rmSync(profile, { recursive: true, force: true });
  }
}

/** @type {(page: Page, command: Transport) => Promise<void>} */
export async function send(page, command) {
  const reply = await page.evaluate((one) => window.mabeam?.client.transport(one), command);
  if (!reply?.ok) throw new Error(`${command.kind} was refused: ${reply?.error}`);
}

/** @param {Page} page */
export async function readRun(page) {
  const run = await page.evaluate(() => {
    const { run, timeline } = window.mabeam?.runStore.getState().assigns ?? {};
    return (
      run && timeline && { nowUs: run.nowUs, events: run.events, checkpointBytes: timeline.recording.bytes }
    );
  });
  if (run === undefined) throw new Error("the page shows no run");
  return run;
}

/**
 * The wall time from a command until the paused run is painted at the command's time.
 *
 * @param {Page} page
 * @param {Transport & { us: number }} command
 * @returns {Promise<number>} ms
 */
export function timeToArrive(page, command) {
  return page.evaluate(async (one) => {
    const { client, runStore } = /** @type {NonNullable<Window["mabeam"]>} */ (window.mabeam);
    const startedMs = performance.now();
    const reply = await client.transport(one);
    if (!reply.ok) throw new Error(reply.error);
    await new Promise((resolve, reject) => {
      let stuck = 0;
      const look = () => {
        const { assigns, connection } = runStore.getState();
        clearTimeout(stuck);
        if (assigns.run?.nowUs === one.us && assigns.run.seekPercent === null && !assigns.run.playing) {
          stop();
          resolve(undefined);
        } else {
          const reason = `the run stays at ${assigns.run?.nowUs} of ${one.us} µs, and its worker is ${connection.kind}`;
          stuck = window.setTimeout(() => reject(new Error(reason)), 60_000);
        }
      };
      const stop = runStore.subscribe(look);
      look();
    });
    await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
    return performance.now() - startedMs;
  }, command);
}

/**
 * Plays at full speed to a virtual time.
 *
 * @param {Page} page
 * @param {number} us
 * @returns {Promise<number>} virtual seconds per second
 */
export async function runTo(page, us) {
  await send(page, { kind: "pause" });
  await send(page, { kind: "speed", speed: Number.POSITIVE_INFINITY });
  await page.waitForTimeout(REST_MS);
  const { nowUs } = await readRun(page);
  return (us - nowUs) / 1_000 / (await timeToArrive(page, { kind: "run_until", us }));
}

/**
 * Times seeks to moments that the golden ratio spreads evenly over a period, with a long jump between any two.
 *
 * @param {Page} page
 * @param {{ fromUs?: number, endUs: number, count: number }} options
 */
export async function timeSeeks(page, { fromUs = 0, endUs, count }) {
  const timesMs = [];
  for (let i = 1; i <= count; i++) {
    await page.waitForTimeout(REST_MS);
    timesMs.push(
      await timeToArrive(page, {
        kind: "seek",
        us: Math.round(fromUs + ((i * 0.618034) % 1) * (endUs - fromUs)),
      }),
    );
  }
  return timesMs;
}

/**
 * Plays on from a virtual time as if nobody had touched the page for five minutes: after the last command, the workers' clocks
 * jump by that much. The jump falls between two tasks, so it never counts as work.
 *
 * @param {Page} page
 * @param {{ fromUs: number, speed: number, untilUs?: number }} options
 */
export async function leavePlaying(page, { fromUs, speed, untilUs }) {
  await timeToArrive(page, { kind: "seek", us: fromUs });
  await send(page, { kind: "speed", speed });
  await send(page, untilUs === undefined ? { kind: "play" } : { kind: "run_until", us: untilUs });
  for (const worker of page.workers())
    await worker.evaluate((skippedMs) => {
      const now = performance.now.bind(performance);
      performance.now = () => now() + skippedMs;
    }, UNTOUCHED_MS);
}
