// `npm run generate -- animation`: plays the 3-minute demo on the built page, and writes a time lapse to docs/images/demo.gif.
import { writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { findBrowser, launchArguments } from "../browser.mjs";
import { dist, ensureBuilt } from "../build/build.mjs";
import { ensureInstalled } from "../install.mjs";
import { root } from "../project.mjs";
import { serve } from "../static-server.mjs";
import { openGallery } from "./open-scenario.mjs";

/**
 * Each scene is filmed until its text, if it has one, is on the page, for at least `frames` shots, and then thinned to that number.
 * The first frame is all that some readers see, so it is the one whose caption says what the product is.
 */
const SCENES = [
  { id: "alone", frames: 1, until: /Alone, an agent reads/, holdMs: 3_000 },
  { id: "team", frames: 2, until: /Now an agent reads [7-9]/ },
  { id: "draw", frames: 0, until: /Draw one digit/ },
  { id: "answer", frames: 0 },
  { id: "kill", frames: 1, until: /Clients/ },
  { id: "supervisor", frames: 1, until: /distributed supervisor/i },
  { id: "registry", frames: 0, until: /Others find it again/ },
  { id: "roadmap", frames: 0 },
  { id: "propose", frames: 0 },
  { id: "weigh", frames: 0 },
  { id: "contest", frames: 1, until: /4.for, 6.against/ },
  { id: "surge", frames: 0 },
  { id: "overload", frames: 3, until: /agents (are trying|tried)/ },
  { id: "trial", frames: 3, until: /They (are voting on|voted for|chose)/ },
  { id: "vote", frames: 1 },
  { id: "election", frames: 3 },
  { id: "log", frames: 1, until: /The vote survived/ },
  { id: "recovery", frames: 1, until: /Capacity is now above the traffic/ },
  { id: "reason", frames: 0 },
  { id: "rewind", frames: 1, until: /Requests/ },
  { id: "past", frames: 1, until: /Clients/ },
  { id: "day", frames: 4, until: /^t.80\.0/ },
  { id: "end", frames: 1, until: /fewer requests than the best/, holdMs: 5_000 },
];
const SHOT_EVERY_MS = 700;
const SHOTS_MAX = 200;
const FRAME_MS = 350;
const LAST_FRAME_MS = 1_800;
const TRANSPARENT_INDEX = 127;

/** @typedef {{ png: Buffer, delayMs: number }} Frame */

await ensureInstalled();
await ensureBuilt();
const { chromium } = await import("playwright");
const { PNG } = await import("pngjs");
const server = await serve(dist, { port: 0 });
const browser = await chromium.launch({ executablePath: await findBrowser(), args: launchArguments() });
try {
  const viewport = { width: 1280, height: 720 };
  const page = await browser.newPage({ viewport, deviceScaleFactor: 0.7, serviceWorkers: "block" });
  page.setDefaultTimeout(120_000);
  await openGallery(page, server.url);
  await page.getByRole("button", { name: "3-minute demo" }).click();
  // A real click would leave the presenter's pointer ring in every frame.
  await page.getByRole("button", { name: "Take over" }).dispatchEvent("click");
  const frames = [];
  for (const scene of SCENES) {
    frames.push(...(await film(page, scene)));
    await page.keyboard.press("PageDown");
  }
  await page.close();
  writeFileSync(join(root, "docs/images/demo.gif"), encodeGif(frames));
} finally {
  await browser.close();
  await server.close();
}

/**
 * @param {import("playwright").Page} page
 * @param {{ id: string, frames: number, until?: RegExp, holdMs?: number }} scene `holdMs` is how long its last frame is shown
 * @returns {Promise<Frame[]>}
 */
async function film(page, { id, frames, until, holdMs = LAST_FRAME_MS }) {
  await page.locator(`.demo[data-scene="${id}"]:not([data-opening="true"])`).waitFor();
  const ending = until && page.getByText(until).filter({ visible: true }).first();
  const shots = [];
  let hasEnded = false;
  while (!hasEnded || shots.length < frames) {
    if (shots.length === SHOTS_MAX) throw new Error(`The demo never showed ${until}`);
    hasEnded ||= ending === undefined || (await ending.isVisible());
    await page.waitForTimeout(SHOT_EVERY_MS);
    shots.push(await page.screenshot());
  }
  const slotOf = (/** @type {number} */ index) => Math.floor((index * frames) / shots.length);
  return shots
    .filter((_, index) => slotOf(index + 1) > slotOf(index))
    .map((png, index) => ({ png, delayMs: index === frames - 1 ? holdMs : FRAME_MS }));
}

/**
 * Pixels that equal those of the previous frame are written as transparent, which keeps the file small.
 *
 * @param {readonly Frame[]} frames
 * @returns {Uint8Array}
 */
function encodeGif(frames) {
  const { GIFEncoder, quantize, applyPalette } = createRequire(import.meta.url)("gifenc");
  const gif = GIFEncoder();
  let previous = new Uint32Array();
  for (const { png, delayMs } of frames) {
    const { width, height, data } = PNG.sync.read(png);
    const rgba = new Uint8Array(data);
    const pixels = new Uint32Array(rgba.buffer);
    const palette = quantize(rgba, TRANSPARENT_INDEX);
    const indices = applyPalette(rgba, palette);
    for (let i = 0; i < previous.length; i++) if (pixels[i] === previous[i]) indices[i] = TRANSPARENT_INDEX;
    // Disposal method 1 leaves a frame in place under the next one.
    const overlay = { transparent: true, transparentIndex: TRANSPARENT_INDEX, dispose: 1 };
    gif.writeFrame(indices, width, height, { palette, delay: delayMs, ...overlay });
    previous = pixels;
  }
  gif.finish();
  return gif.bytes();
}
