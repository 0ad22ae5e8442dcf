// Reloads of each version's own landing run with faults, and what that run costs while it plays.
import { openMeter } from "../../compare/processor.mjs";
import { readRun, runTo, send, timeToArrive, withTab } from "../../compare/tab.mjs";

/** @typedef {import("playwright").Page} Page */

/** The cost of a playing run's reload depends on the time since its last checkpoint, so the cases differ in that. */
const CASES = [
  { fields: "seed=6007&do=23:kill:n5", playingS: 56 },
  { fields: "seed=70001&do=6:kill:n1", playingS: 59 },
];
/** A paused run has been saved by then. */
const REST_MS = 3_000;

/** @type {import("../../compare/report.mjs").Benchmark} */
export const BENCHMARK = {
  id: "reload",
  title: "the landing run with a fault: processor time of the workers",
  needs: "page",
  figures: [
    { key: "pausedMs", part: "minute", title: "a reload at 60 s, paused, ms", ratioMax: 0.1 },
    { key: "playingMs", part: "minute", title: "a reload just before that, playing, ms", ratioMax: 0.3 },
    { key: "playMs", part: "minute", title: "playing at full speed, for a virtual second, ms" },
    { key: "lateShare", part: "ten", title: "a paused reload at ten minutes, × one at 60 s" },
  ],
  async measure({ dist }, { parts, length, isFirstOwn }) {
    const landing = await withTab(dist, "", async (page) => {
      await timeToArrive(page, { kind: "seek", us: 1e3 });
      await page.waitForURL(/[?&]t=0\.001(&|$)/);
      return new URL(page.url()).hash;
    });
    const sample = { pausedMs: 0, playingMs: 0, playMs: 0 };
    let late = {};
    for (const [index, { fields, playingS }] of CASES.entries())
      await withTab(dist, landing.replace("seed=42", fields), async (page) => {
        const meter = await openMeter(page);
        const { workerMs } = await meter.cost(() => playPast(page, playingS * 1e6 * length));
        sample.playMs += workerMs / ((await readRun(page)).nowUs / 1e6) / CASES.length;
        sample.playingMs += (await timeReload(page)) / CASES.length;
        const pausedMs = await timePausedReload(page, 60e6 * length);
        sample.pausedMs += pausedMs / CASES.length;
        if (isFirstOwn && parts.has("ten") && index === 0)
          late = { lateShare: (await timePausedReload(page, 600e6 * length)) / pausedMs };
      });
    return { ...sample, ...late };
  },
};

/** The run is still playing afterwards, but hardly moves. @type {(page: Page, us: number) => Promise<void>} */
async function playPast(page, us) {
  await send(page, { kind: "speed", speed: Number.POSITIVE_INFINITY });
  await send(page, { kind: "play" });
  await page.waitForFunction(
    (goalUs) => Number(window.mabeam?.runStore.getState().assigns.run?.nowUs) >= goalUs,
    us,
    { polling: 50, timeout: 0 },
  );
  await send(page, { kind: "speed", speed: 0.01 });
  await page.waitForURL(/speed=0\.01/);
}

/** @type {(page: Page, us: number) => Promise<number>} */
async function timePausedReload(page, us) {
  await runTo(page, us);
  await page.waitForTimeout(REST_MS);
  return timeReload(page);
}

/** Until the page shows the moment that it showed before. @param {Page} page */
async function timeReload(page) {
  const { nowUs } = await readRun(page);
  await page.reload();
  await page.waitForFunction(
    (goalUs) => {
      const { run } = window.mabeam?.runStore.getState().assigns ?? {};
      return run?.seekPercent === null && run.nowUs >= goalUs;
    },
    nowUs,
    { polling: 20, timeout: 600_000 },
  );
  return (await openMeter(page)).threads().workerMs;
}
