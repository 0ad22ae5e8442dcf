// The benchmarks of what watching costs: playing, a frame of data, the moving marks, a click on the timeline, and a pause.
import { medianOf } from "../../commands/measuring/statistics.ts";
import { EDGE_PX } from "./drag.mjs";
import { openMeter, whileStarved } from "./processor.mjs";
import { withoutComparison } from "./report.mjs";
import { DESKTOP, LANDING_LINK, readRun, runTo, send, timeToArrive, withTab } from "./tab.mjs";

/** @typedef {import("playwright").Page} Page */
/** @typedef {import("./processor.mjs").Meter} Meter */
/** @typedef {import("./report.mjs").Sample} Sample */
/** @typedef {NonNullable<Window["mabeam"]>} Handle */

const PHONE = {
  viewport: { width: 412, height: 823 },
  deviceScaleFactor: 1.75,
  isMobile: true,
  hasTouch: true,
};
const PLAYED_S = 5;
const DATA_FRAMES = 10;
const SETTLE_MS = 1_500;
const STARVED_MS = 15_000;

/** @type {readonly import("./report.mjs").Figure[]} */
const FIGURES = [
  { part: "playing", key: "mainMs", title: "phone, playing: main thread, ms a virtual s", ratioMax: 0.75 },
  {
    part: "playing",
    key: "blockingMs",
    title: "phone, playing: blocking time, ms a virtual s",
    ratioMax: 0.7,
  },
  { part: "playing", key: "workerMs", title: "phone, playing: worker, ms a virtual s" },
  { part: "playing", key: "speed", title: "phone, playing: × real time" },
  { part: "frame", key: "texts", title: "frame of data: SVG texts laid out" },
  { part: "frame", key: "layoutMs", title: "frame of data: layout and style, ms", ratioMax: 0.75 },
  { part: "marks", key: "marksMs", title: "moving marks: main thread, ms a refresh", ratioMax: 0.4 },
  { part: "starved", key: "starvedSpeed", title: "starved machine: × real time", ratioMin: 0.95 },
  { part: "click", key: "clickMs", title: "from a click on the timeline to the picture, ms", ratioMax: 0.6 },
  { part: "telemetry", key: "overviewMs", title: "desktop, Overview: main thread, ms a virtual s" },
  {
    part: "telemetry",
    key: "telemetryMs",
    otherKey: "overviewMs",
    title: "desktop, Telemetry against the other's Overview",
    ratioMax: 1,
  },
  { part: "telemetry", key: "agentsShare", title: "desktop, Agents: main thread, × the Overview's", max: 1 },
  {
    part: "paused",
    key: "pausedFrames",
    title: "paused Sequence diagram and Topology: frames a second",
    max: 0,
  },
];

/** @type {readonly import("./report.mjs").Benchmark[]} */
export const WATCH_BENCHMARKS = [
  {
    id: "watch",
    title: "watching the released landing link, in CPU time",
    needs: "page",
    figures: FIGURES,
    measure: ({ dist }, order) => withTab(dist, LANDING_LINK, (page) => watch(page, order), PHONE),
  },
  {
    id: "watch-preset",
    title: "watching this version's landing page, in CPU time",
    needs: "page",
    isOwnOnly: true,
    figures: withoutComparison(FIGURES),
    measure: ({ dist }, order) => withTab(dist, "", (page) => watch(page, order), PHONE),
  },
];

/** @type {(page: Page, order: import("./report.mjs").Order) => Promise<Sample>} */
async function watch(page, { parts, length }) {
  await timeToArrive(page, { kind: "seek", us: 1_000 });
  const meter = await openMeter(page);
  await timeToArrive(page, { kind: "run_until", us: 3e6 });
  /** @type {Sample} */
  const sample = await play(page, meter);
  if (parts.has("frame")) Object.assign(sample, await dataFrame(page, meter));
  if (parts.has("marks")) sample["marksMs"] = await movingMarks(page, meter);
  if (parts.has("starved")) sample["starvedSpeed"] = await starvedSpeed(page, STARVED_MS * length);
  // A phone's bar hides the timeline.
  await page.setViewportSize(DESKTOP.viewport);
  await page.waitForTimeout(SETTLE_MS);
  if (parts.has("click")) {
    const timesMs = [];
    for (const us of [3.5e6, 7.3e6, 1.2e6, 5.4e6, 2.3e6]) timesMs.push(await click(page, meter, us));
    sample["clickMs"] = medianOf(timesMs);
  }
  if (parts.has("telemetry")) {
    // By then the charts are full.
    await runTo(page, Math.max(60e6 * length, (await readRun(page)).nowUs + 1e6));
    const overviewMs = (await play(page, meter)).mainMs;
    sample["overviewMs"] = overviewMs;
    await openPage(page, "telemetry");
    sample["telemetryMs"] = (await play(page, meter)).mainMs;
    await openPage(page, "agents");
    sample["agentsShare"] = (await play(page, meter)).mainMs / overviewMs;
  }
  if (parts.has("paused"))
    sample["pausedFrames"] = (await pausedFrames(page, "sequence")) + (await pausedFrames(page, "stage"));
  return sample;
}

/**
 * @param {Page} page
 * @param {Meter} meter
 */
async function play(page, meter) {
  await send(page, { kind: "speed", speed: 1 });
  const us = (await readRun(page)).nowUs + 1e6 * PLAYED_S;
  let wallMs = 0;
  const cost = await meter.cost(async () => {
    wallMs = await timeToArrive(page, { kind: "run_until", us });
  }, "disabled-by-default-devtools.timeline");
  return {
    mainMs: cost.mainMs / PLAYED_S,
    workerMs: cost.workerMs / PLAYED_S,
    blockingMs: meter.blockingMs(cost) / PLAYED_S,
    speed: (1_000 * PLAYED_S) / wallMs,
  };
}

/** Records the frames of the next second, and shows them again with the worker at rest. @type {(page: Page, meter: Meter) => Promise<Sample>} */
async function dataFrame(page, meter) {
  const { nowUs } = await readRun(page);
  const frames = await page.evaluateHandle(() => /** @type {object[]} */ ([]));
  for (let i = 1; i <= DATA_FRAMES; i++) {
    await timeToArrive(page, { kind: "seek", us: nowUs + (1e6 * i) / DATA_FRAMES });
    await frames.evaluate((all) => all.push(window.mabeam?.runStore.getState().assigns ?? {}));
  }
  const show = () =>
    frames.evaluate(async (all) => {
      for (const assigns of all) {
        window.mabeam?.runStore.setState({ assigns });
        await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
      }
    });
  const { events } = await meter.cost(show, "blink");
  return {
    texts: events.filter(({ name }) => name === "SvgTextLayoutAlgorithm::Layout").length / DATA_FRAMES,
    layoutMs: (await meter.cost(show)).layoutMs / DATA_FRAMES,
  };
}

/** The page is told that the run plays, but only its clock changes. @type {(page: Page, meter: Meter) => Promise<number>} */
async function movingMarks(page, meter) {
  const stop = await page.evaluateHandle(() => {
    const { runStore } = /** @type {Handle} */ (window.mabeam);
    const [{ assigns }, fromMs] = [runStore.getState(), performance.now()];
    const { run } = assigns;
    if (run === undefined) throw new Error("the page shows no run");
    const timer = setInterval(() => {
      const nowUs = run.nowUs + Math.round(1_000 * (performance.now() - fromMs));
      runStore.setState({ assigns: { ...assigns, run: { ...run, playing: true, nowUs } } });
    }, 240);
    return () => {
      clearInterval(timer);
      runStore.setState({ assigns });
    };
  });
  await page.waitForTimeout(SETTLE_MS);
  const { mainMs, events } = await meter.cost(
    () => page.waitForTimeout(3_000),
    "disabled-by-default-devtools.timeline.frame",
  );
  await stop.evaluate((call) => call());
  return mainMs / events.filter(({ name }) => name === "DrawFrame").length;
}

/** @type {(page: Page, forMs: number) => Promise<number>} */
async function starvedSpeed(page, forMs) {
  const { nowUs } = await readRun(page);
  const wallMs = await whileStarved(async () => {
    const startedMs = performance.now();
    await send(page, { kind: "play" });
    await page.waitForTimeout(forMs);
    await send(page, { kind: "pause" });
    return performance.now() - startedMs;
  });
  await page.waitForFunction(() => window.mabeam?.runStore.getState().assigns.run?.playing === false);
  return ((await readRun(page)).nowUs - nowUs) / 1_000 / wallMs;
}

/**
 * The CPU time of page and worker until a moment within half a second of the click is painted.
 *
 * @type {(page: Page, meter: Meter, us: number) => Promise<number>}
 */
async function click(page, meter, us) {
  const box = await page.getByRole("slider", { name: "Timeline position" }).boundingBox();
  const now = await page.locator(".strip-now").boundingBox();
  if (box === null || now === null) throw new Error("the timeline is not there");
  const left = box.x + EDGE_PX;
  await page.mouse.move(left + ((now.x - left) * us) / (await readRun(page)).nowUs, box.y + 30);
  await page.waitForTimeout(SETTLE_MS / 2);
  const awaited = await page.evaluateHandle(() => ({
    paint: new Promise((resolve) => {
      const stop = window.mabeam?.runStore.subscribe(({ scrub, assigns: { run } }, before) => {
        if (!(Math.abs(Number(run?.nowUs) - Number((scrub ?? before.scrub)?.us)) < 500_000)) return;
        stop?.();
        requestAnimationFrame(() => setTimeout(resolve));
      });
    }),
  }));
  const painted = awaited.evaluate(({ paint }) => paint).then(meter.threads);
  const before = meter.threads();
  await page.mouse.down();
  await page.mouse.up();
  const { mainMs, workerMs } = await painted;
  await page.waitForFunction(() => window.mabeam?.runStore.getState().scrub === undefined);
  return mainMs + workerMs - before.mainMs - before.workerMs;
}

/** @type {(page: Page, lens: "telemetry" | "agents" | "sequence" | "stage") => Promise<void>} */
async function openPage(page, lens) {
  await page.evaluate((one) => window.mabeam?.uiStore.setState({ lens: one }), lens);
  await page.waitForFunction(
    (one) => window.mabeam?.runStore.getState().assigns[one] && !document.querySelector(".page-waiting"),
    lens,
  );
  await page.waitForTimeout(2 * SETTLE_MS);
}

/** Frames of data and animation frames in one second. @type {(page: Page, lens: "sequence" | "stage") => Promise<number>} */
async function pausedFrames(page, lens) {
  await openPage(page, lens);
  return page.evaluate(async () => {
    let frames = 0;
    const { requestAnimationFrame: request } = window;
    window.requestAnimationFrame = (callback) => {
      frames++;
      return request(callback);
    };
    const stop = window.mabeam?.runStore.subscribe(() => frames++);
    await new Promise((resolve) => setTimeout(resolve, 1_000));
    stop?.();
    window.requestAnimationFrame = request;
    return frames;
  });
}
