// The memory of a tab that is left running on the landing page: the resident set of its renderer process, workers included.
import { execFileSync } from "node:child_process";
import { chromium } from "playwright";
import { launchArguments } from "../browser.mjs";

const LIMIT_MB = 500;
const LEVEL_LIMIT_MB = 400;
/** Garbage collection alone moves the figure by about this much. */
const GROWTH_LIMIT_MB = 50;
/** The second half must lie after the 5 minutes from which a run keeps fewer checkpoints. */
const VIRTUAL_SECONDS = Number(process.env["MEMORY_GOAL_SECONDS"] ?? 2_000);
const SAMPLE_EVERY_MS = 2_000;

/**
 * @param {string} executablePath
 * @param {string} url
 * @returns {Promise<readonly import("./main.mjs").Row[]>}
 */
export async function memoryGoals(executablePath, url) {
  const samples = await sampleTab(executablePath, url);
  const between = (/** @type {number} */ from, /** @type {number} */ to) =>
    samples
      .filter(({ seconds }) => seconds > from * VIRTUAL_SECONDS && seconds <= to * VIRTUAL_SECONDS)
      .map(({ megabytes }) => megabytes);
  const peak = Math.max(...samples.map(({ megabytes }) => megabytes));
  const growth = median(between(0.75, 1)) - median(between(0.5, 0.75));
  const after = `after ${VIRTUAL_SECONDS.toLocaleString("en")} virtual s`;
  return [
    row("Memory of a running tab, peak", peak, LIMIT_MB, after),
    row(
      "Memory of a running tab, median of the last quarter",
      median(between(0.75, 1)),
      LEVEL_LIMIT_MB,
      after,
    ),
    row("Memory of a running tab, growth in the last quarter", growth, GROWTH_LIMIT_MB, after),
  ];
}

/**
 * @param {string} executablePath
 * @param {string} url
 */
async function sampleTab(executablePath, url) {
  const browser = await chromium.launch({ executablePath, args: launchArguments() });
  try {
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, serviceWorkers: "block" });
    const session = await browser.newBrowserCDPSession();
    await page.goto(url);
    const samples = [];
    for (let seconds = 0; seconds < VIRTUAL_SECONDS; ) {
      await page.waitForTimeout(SAMPLE_EVERY_MS);
      const run = await page.evaluate(() => window.mabeam?.runStore.getState().assigns.run);
      seconds = (run?.nowUs ?? 0) / 1e6;
      if (run?.playing === false && seconds > 0 && seconds < VIRTUAL_SECONDS)
        throw new Error(`The run stopped at ${seconds} s.`);
      const { processInfo } = await session.send("SystemInfo.getProcessInfo");
      const renderers = processInfo.filter(({ type }) => type === "renderer");
      const megabytes = Math.max(...renderers.map(({ id }) => residentMegabytes(id)));
      samples.push({ seconds, megabytes });
      if (samples.length % 10 === 0)
        process.stdout.write(`  ${Math.round(seconds)} virtual s: ${Math.round(megabytes)} MB\n`);
    }
    return samples;
  } finally {
    await browser.close();
  }
}

/** @param {number} pid */
function residentMegabytes(pid) {
  return Number(execFileSync("ps", ["-o", "rss=", "-p", String(pid)], { encoding: "utf8" })) / 1024;
}

/** @param {number[]} values */
function median(values) {
  return values.sort((a, b) => a - b)[values.length >> 1] ?? Number.NaN;
}

/**
 * @param {string} name
 * @param {number} megabytes
 * @param {number} limit
 * @param {string} when
 * @returns {import("./main.mjs").Row}
 */
function row(name, megabytes, limit, when) {
  const cells = [`≤ ${limit} MB`, `${Math.round(megabytes)} MB ${when}`];
  return { table: "Goals", name, cells, holds: megabytes <= limit };
}
