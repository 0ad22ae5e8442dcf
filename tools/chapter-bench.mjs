// `npm run bench:chapters -- [ID…] [--pairs N]`: the processor time and memory of each chapter with all its figures, divided by
// those of the landing page over the same time. The exit code is 1 when a ratio is above 1.
import { readdirSync } from "node:fs";
import { parseArgs } from "node:util";
import { chromium } from "playwright";
import { medianOf } from "../src/dev/commands/measuring/statistics.ts";
import { printTable } from "../src/dev/commands/measuring/table.ts";
import { findBrowser, launchArguments, withoutCostlyFeatures } from "./browser.mjs";
import { build, dist, isBuilt } from "./build.mjs";
import { liveMemory } from "./compare-bench/footprint.mjs";
import { serve } from "./static-server.mjs";

/** @typedef {import("playwright").Page} Page */
/** @typedef {import("playwright").Locator} Locator */
/** @typedef {{ cpuS: number, memoryMb: number, wallMs: number }} Sample */

const TIMEOUT_MS = 120_000;

/**
 * Visits a link in a new browser. `use` calls `weigh` wherever memory should be measured, which counts towards neither time.
 *
 * @param {string} url
 * @param {(page: Page, weigh: () => Promise<void>) => Promise<void>} use
 * @returns {Promise<Sample>}
 */
async function visit(url, use) {
  const args = [...launchArguments(), withoutCostlyFeatures];
  const browser = await chromium.launch({ executablePath: await findBrowser(), args });
  try {
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, serviceWorkers: "block" });
    page.setDefaultTimeout(TIMEOUT_MS);
    const session = await browser.newBrowserCDPSession();
    const sample = { cpuS: 0, memoryMb: 0, wallMs: 0 };
    /** @param {1 | -1} sign */
    const addClocks = async (sign) => {
      const { processInfo } = await session.send("SystemInfo.getProcessInfo");
      sample.cpuS += sign * processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0);
      sample.wallMs += sign * performance.now();
    };
    await addClocks(-1);
    await page.goto(url);
    await use(page, async () => {
      await addClocks(1);
      const { workerMb, pageMb } = await liveMemory(page);
      sample.memoryMb = Math.max(sample.memoryMb, workerMb + pageMb);
      await addClocks(-1);
    });
    await addClocks(1);
    return sample;
  } finally {
    await browser.close();
  }
}

/**
 * Plays each figure to its end, in reading order. A prediction is skipped, which plays the figure that answers it and
 * measures the answer. The waits use CSS selectors, because polling for a role would itself take processor time.
 *
 * @type {(page: Page, weigh: () => Promise<void>) => Promise<void>}
 */
async function read(page, weigh) {
  const stops = page.locator(".chapter-predict, section.figure:not(.chapter-outcome *)");
  await page.locator(".chapter").waitFor();
  await page.waitForLoadState("networkidle");
  // An answer may uncover more of the chapter, so the stops are counted each time.
  for (let index = 0; ; index++) {
    await page.locator(".chapter-figure-waiting").first().waitFor({ state: "detached" });
    if (index >= (await stops.count())) return;
    const stop = stops.nth(index);
    await stop.scrollIntoViewIfNeeded();
    await ((await stop.evaluate(({ tagName }) => tagName === "FORM")) ? answer(stop) : play(stop));
    await weigh();
  }
}

/** Waits for `sign`, or throws what the chapter reports instead. @type {(part: Locator, sign: string) => Promise<void>} */
async function reach(part, sign) {
  const problem = part.locator(".figure-problem, .chapter-mistake");
  await part.locator(sign).or(problem).first().waitFor();
  if ((await problem.count()) > 0) throw new Error(await problem.first().innerText());
}

/** @type {(form: Locator) => Promise<void>} */
async function answer(form) {
  await form.locator("button", { hasText: /^Skip/ }).click();
  const outcome = form.locator("+ .chapter-outcome");
  await outcome.evaluate((element) => element.scrollIntoView({ block: "center" }));
  await reach(outcome, ".chapter-result");
}

/** @type {(figure: Locator) => Promise<void>} */
async function play(figure) {
  await reach(figure, ".button-primary");
  const [button, pause] = [figure.locator(".button-primary"), '[aria-label="Pause"]'];
  await ((await button.isEnabled()) ? button : figure.locator('[aria-label="Play"]')).click();
  await reach(figure, pause);
  await figure.locator(pause).waitFor({ state: "detached" });
  await reach(figure, ".button-primary");
}

/** @type {(forMs: number) => (page: Page, weigh: () => Promise<void>) => Promise<void>} */
const watch = (forMs) => async (page, weigh) => {
  await page.waitForTimeout(forMs);
  if (!(await page.evaluate(() => window.mabeam?.runStore.getState().assigns.run?.playing)))
    throw new Error("the landing page does not play");
  await weigh();
};

const { values, positionals } = parseArgs({
  options: { pairs: { type: "string", default: "3" } },
  allowPositionals: true,
});
const chapters = readdirSync(new URL("../src/teaching/course/chapters/", import.meta.url))
  .sort()
  .flatMap((file) => /^\d+-(.+)\.md$/.exec(file)?.[1] ?? []);
const pairs = Number(values.pairs);
if (positionals.some((id) => !chapters.includes(id)) || !Number.isInteger(pairs) || pairs < 1) {
  console.error(
    `usage: npm run bench:chapters -- [ID…] [--pairs N]\nThe chapters are ${chapters.join(", ")}.`,
  );
  process.exit(2);
}
if (!isBuilt() && (await build()) !== 0) process.exit(1);

const server = await serve(dist, { port: 0 });
const rows = [];
try {
  for (const id of positionals.length > 0 ? positionals : chapters) {
    /** @type {(readonly [chapter: Sample, landing: Sample])[]} */
    const samples = [];
    // The chapter always goes first, because it decides how long the landing page plays.
    while (samples.length < pairs) {
      const chapter = await visit(`${server.url}#/course/${id}`, read);
      samples.push([chapter, await visit(server.url, watch(chapter.wallMs))]);
    }
    /** @type {(key: keyof Sample, side: 0 | 1) => string} */
    const median = (key, side) => medianOf(samples.map((pair) => pair[side][key])).toFixed(1);
    /** @type {(key: keyof Sample) => number} */
    const ratio = (key) => medianOf(samples.map(([chapter, landing]) => chapter[key] / landing[key]));
    const holds = ratio("cpuS") <= 1 && ratio("memoryMb") <= 1;
    if (!holds) process.exitCode = 1;
    rows.push({
      chapter: id,
      "processor, s": `${median("cpuS", 0)} of ${median("cpuS", 1)}`,
      "processor, ratio": ratio("cpuS").toFixed(2),
      "memory, MB": `${median("memoryMb", 0)} of ${median("memoryMb", 1)}`,
      "memory, ratio": ratio("memoryMb").toFixed(2),
      holds: holds ? "yes" : "**no**",
    });
  }
} finally {
  await server.close();
  printTable(rows);
}
