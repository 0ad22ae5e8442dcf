// The benchmarks of a run that is watched in the page. All figures of ten minutes come from one run, because it is slow to make.
import { medianOf, quantileOf } from "../../commands/measuring/statistics.ts";
import { drag } from "./drag.mjs";
import { liveMemory, watchDisk, writtenMb } from "./footprint.mjs";
import { withoutComparison } from "./report.mjs";
import { LANDING_LINK, leavePlaying, readRun, runTo, timeSeeks, timeToArrive, withTab } from "./tab.mjs";

/** @typedef {import("playwright").Page} Page */
/** @typedef {import("./report.mjs").Sample} Sample */

const SEEKS = 21;

/** @type {readonly import("./report.mjs").Figure[]} */
const TEN_MINUTES = [
  { part: "speed", key: "speed", title: "full speed, × real time", ratioMin: 0.95 },
  { part: "speed", key: "events", title: "events" },
  { part: "seek", key: "seekMs", title: "seek, p95, ms" },
  { part: "memory", key: "workerMb", title: "worker's heap and buffers, MB", ratioMax: 1.05 },
  { part: "memory", key: "pageMb", title: "page's heap and buffers, MB" },
  { part: "drag", key: "dragMs", title: "drag, time between frames, p95, ms", ratioMax: 1.05 },
  { part: "drag", key: "dragS", title: "drag, distance from the pointer, p95, virtual s" },
  { part: "disk", key: "diskMb", title: "on disk, peak, MB", max: 512 },
  { part: "disk", key: "writtenMb", title: "written when settled, MB a minute", max: 10 },
];

/** @type {readonly import("./report.mjs").Figure[]} */
const LECTURE = [
  { key: "earlyMs", title: "exact seek into the first three minutes, median, ms" },
  { key: "lateMs", title: "exact seek into the last minute, median, ms" },
  { key: "slowdown", title: "late seek ÷ early seek", max: 1.5 },
  { key: "middleMb", title: "worker's heap and buffers after 15 minutes, MB" },
  { key: "endMb", title: "worker's heap and buffers after 20 minutes, MB", moreMax: 40 },
];

/** @type {readonly import("./report.mjs").Benchmark[]} */
export const PAGE_BENCHMARKS = [
  {
    id: "landing",
    title: "ten minutes of the released landing link",
    needs: "page",
    figures: TEN_MINUTES,
    measure: ({ dist }, order) =>
      withTab(dist, LANDING_LINK, (page, profile) => tenMinutes(page, profile, order)),
  },
  {
    id: "preset",
    title: "ten minutes of this version's landing page",
    needs: "page",
    isOwnOnly: true,
    figures: withoutComparison(TEN_MINUTES),
    measure: ({ dist }, order) => withTab(dist, "", (page, profile) => tenMinutes(page, profile, order)),
  },
  {
    id: "lecture",
    title: "twenty minutes of the released landing link",
    needs: "page",
    isOptional: true,
    figures: LECTURE,
    measure: ({ dist }, { length }) => withTab(dist, LANDING_LINK, (page) => lecture(page, length)),
  },
  {
    id: "lecture-preset",
    title: "twenty minutes of this version's landing page",
    needs: "page",
    isOwnOnly: true,
    figures: withoutComparison(LECTURE),
    measure: ({ dist }, { length }) => withTab(dist, "", (page) => lecture(page, length)),
  },
];

/**
 * @param {Page} page
 * @param {string} profile
 * @param {import("./report.mjs").Order} order
 * @returns {Promise<Sample>}
 */
async function tenMinutes(page, profile, { parts, length, isFirstOwn }) {
  const [endUs, laterUs] = [Math.round(600e6 * length), Math.round(660e6 * length)];
  const peakDiskMb = watchDisk(profile);
  /** @type {Sample} */
  const sample = { speed: await runTo(page, endUs), events: (await readRun(page)).events };
  // Seeks leave checkpoints of their own, which count as memory.
  if (parts.has("seek") || parts.has("memory"))
    sample["seekMs"] = quantileOf(await timeSeeks(page, { endUs, count: SEEKS }), 0.95);
  if (parts.has("memory")) Object.assign(sample, await liveMemory(page));
  if (parts.has("drag")) Object.assign(sample, await dragFromEnd(page, endUs));
  if (parts.has("disk") && isFirstOwn) {
    await playUntouched(page, endUs, laterUs);
    await leavePlaying(page, { fromUs: laterUs, speed: 1 });
    sample["writtenMb"] = (await writtenMb(page, 60_000 * length)) / length;
    if ((await readRun(page)).nowUs === laterUs)
      throw new Error("the run did not play while its writes were counted");
  }
  const diskMb = peakDiskMb();
  return diskMb === 0 ? sample : { ...sample, diskMb };
}

/**
 * Nobody touches the page in the last five minutes, as while a lecturer talks.
 *
 * @type {(page: Page, length: number) => Promise<Sample>}
 */
async function lecture(page, length) {
  const usOf = (/** @type {number} */ minutes) => Math.round(60e6 * minutes * length);
  await runTo(page, usOf(15));
  const { workerMb: middleMb } = await liveMemory(page);
  await playUntouched(page, usOf(15), usOf(20));
  const { workerMb: endMb } = await liveMemory(page);
  // The first seeks of a tab also compile the code that reads checkpoints.
  await timeSeeks(page, { fromUs: usOf(5), endUs: usOf(10), count: 5 });
  const lateMs = medianOf(await timeSeeks(page, { fromUs: usOf(19), endUs: usOf(20), count: SEEKS }));
  const earlyMs = medianOf(await timeSeeks(page, { endUs: usOf(3), count: SEEKS }));
  return { earlyMs, lateMs, slowdown: lateMs / earlyMs, middleMb, endMb };
}

/** @type {(page: Page, endUs: number) => Promise<Sample>} */
async function dragFromEnd(page, endUs) {
  await timeToArrive(page, { kind: "seek", us: endUs });
  const { gapsMs, distancesS } = await drag(page, endUs);
  // The seek that follows the release must not overtake the next command.
  await page.waitForTimeout(500);
  return { dragMs: quantileOf(gapsMs, 0.95), dragS: quantileOf(distancesS, 0.95) };
}

/**
 * Plays at full speed, as a run that has had no command for five minutes.
 *
 * @type {(page: Page, fromUs: number, untilUs: number) => Promise<void>}
 */
async function playUntouched(page, fromUs, untilUs) {
  await leavePlaying(page, { fromUs, untilUs, speed: Number.POSITIVE_INFINITY });
  await page.waitForFunction((us) => window.mabeam?.runStore.getState().assigns.run?.nowUs === us, untilUs, {
    polling: 250,
    timeout: 900_000,
  });
}
