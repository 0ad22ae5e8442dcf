// The benchmarks of a run that is watched in the page. All figures of ten minutes come from one run, because it is slow to make.
import { quantileOf } from "../../src/dev/commands/measuring/statistics.ts";
import { drag } from "./drag.mjs";
import { liveMemory, watchDisk, writtenMb } from "./footprint.mjs";
import { leavePlaying, readRun, runTo, send, timeSeeks, timeToArrive, withTab } from "./tab.mjs";

/** @typedef {import("playwright").Page} Page */
/** @typedef {import("./report.mjs").Sample} Sample */

/** What version 0.2.0 opens without a link. `t` opens a run paused, so that both sides start from the same moment. */
const LANDING_LINK = `#/run/platform?v=5&seed=42&t=0.001&set=${[
  "learningRate:0.4;momentum:0.9;batchSize:16;taskEveryMs:500;resilience:on;thoroughTests:on;configPush:on",
  "networkVariables:on;initialHiddenUnits:48;trainingShards:1;examplesPerTask:192;validateAveraged:on",
  "protocolSafeguards:true;with:serving;requestsPerSecond:40;canaryPercent:50;canaryRequests:30;warmUpTasks:2",
].join(";")}`;
const AGENTS_LINK = "#/run/platform?v=5&seed=42&t=0.001&set=nodes:20;agentsPerNode:10";
const SEEKS = 21;
/** Fewer, because each may take many seconds. Their p95 is the slowest. */
const UNTOUCHED_SEEKS = 11;
const SURGE_MS = 30_000;

/** @type {readonly import("./report.mjs").Figure[]} */
const TEN_MINUTES = [
  { part: "speed", key: "speed", title: "full speed, × real time", ratioMin: 1.6 },
  { part: "speed", key: "events", title: "events" },
  { part: "seek", key: "seekMs", title: "seek, p95, ms", ratioMax: 0.2, max: 250 },
  { part: "untouched", key: "untouchedMs", title: "seek when untouched, p95, ms", ratioMax: 0.2, max: 250 },
  { part: "untouched", key: "untouchedMb", title: "checkpoints in memory when untouched, MB" },
  { part: "memory", key: "workerMb", title: "worker's heap and buffers, MB", ratioMax: 0.65 },
  { part: "memory", key: "pageMb", title: "page's heap and buffers, MB" },
  { part: "drag", key: "dragMs", title: "drag, time between frames, p95, ms", ratioMax: 0.5 },
  { part: "drag", key: "dragS", title: "drag, distance from the pointer, p95, virtual s" },
  { part: "disk", key: "diskMb", title: "on disk, peak, MB", max: 512 },
  { part: "disk", key: "writtenMb", title: "written when settled, MB a minute", max: 10 },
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
    figures: TEN_MINUTES.map(({ ratioMin: _min, ratioMax: _max, ...figure }) => figure),
    measure: ({ dist }, order) => withTab(dist, "", (page, profile) => tenMinutes(page, profile, order)),
  },
  {
    id: "agents",
    title: "20 s of 200 watched agents",
    needs: "page",
    figures: [{ key: "speed", title: "full speed, × real time", ratioMin: 1.6 }],
    measure: ({ dist }, { length }) =>
      withTab(dist, AGENTS_LINK, async (page) => ({ speed: await runTo(page, Math.round(20e6 * length)) })),
  },
  {
    id: "tenfold",
    title: "this version's landing page under tenfold traffic",
    needs: "page",
    isOwnOnly: true,
    // The newest frame may be a few tenths of a second old at either end.
    figures: [{ key: "speed", title: "playing at speed 1, × real time", min: 0.98 }],
    measure: ({ dist }, { length }) => withTab(dist, "", (page) => surge(page, SURGE_MS * length)),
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
    sample["seekMs"] = quantileOf(await timeSeeks(page, { endUs, first: 1, count: SEEKS }), 0.95);
  if (parts.has("memory")) Object.assign(sample, await liveMemory(page));
  if (parts.has("drag")) Object.assign(sample, await dragFromEnd(page, endUs));
  const countsWrites = parts.has("disk") && isFirstOwn;
  if (parts.has("untouched") || countsWrites) await playUntouched(page, endUs, laterUs);
  if (parts.has("untouched")) {
    sample["untouchedMb"] = (await readRun(page)).checkpointBytes / 1e6;
    const timesMs = await timeSeeks(page, { endUs, first: 1 + SEEKS, count: UNTOUCHED_SEEKS });
    sample["untouchedMs"] = quantileOf(timesMs, 0.95);
  }
  if (countsWrites) {
    await leavePlaying(page, { fromUs: laterUs, speed: 1 });
    sample["writtenMb"] = (await writtenMb(page, 60_000 * length)) / length;
    if ((await readRun(page)).nowUs === laterUs)
      throw new Error("the run did not play while its writes were counted");
  }
  const diskMb = peakDiskMb();
  return diskMb === 0 ? sample : { ...sample, diskMb };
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
 * A smaller budget takes effect with the next checkpoint, so the run has to go on.
 *
 * @type {(page: Page, fromUs: number, untilUs: number) => Promise<void>}
 */
async function playUntouched(page, fromUs, untilUs) {
  await leavePlaying(page, { fromUs, untilUs, speed: Number.POSITIVE_INFINITY });
  await page.waitForFunction((us) => window.mabeam?.runStore.getState().assigns.run?.nowUs === us, untilUs, {
    polling: 250,
    timeout: 300_000,
  });
}

/**
 * The surge begins as soon as the page is live, while the code is still cold.
 *
 * @type {(page: Page, forMs: number) => Promise<Sample>}
 */
async function surge(page, forMs) {
  await send(page, { kind: "speed", speed: 1 });
  const speed = await page.evaluate(async (ms) => {
    const { session, runStore } = /** @type {NonNullable<Window["mabeam"]>} */ (window.mabeam);
    const run = () => runStore.getState().assigns.run;
    const requests = 10 * Number(run()?.parameters["requestsPerSecond"]);
    if (!(await session.act({ kind: "set_inference_load", target: "network", requests })))
      throw new Error(`a load of ${requests} requests a second was refused`);
    const [fromUs, startedMs] = [Number(run()?.nowUs), performance.now()];
    await new Promise((resolve) => setTimeout(resolve, ms));
    return (Number(run()?.nowUs) - fromUs) / 1_000 / (performance.now() - startedMs);
  }, forMs);
  return { speed };
}
