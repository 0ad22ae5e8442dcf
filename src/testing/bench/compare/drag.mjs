// Drags the timeline from the end of the run to its start and back, and times the animation frames that show a new moment.

const DRAG_MS = 8_000;
/** A mouse reports its position 125 times a second, whether or not the page has handled the last one. */
const MOUSE_MS = 8;
/** The timeline's axis begins this far inside its element. */
export const EDGE_PX = 10;

/**
 * @param {import("playwright").Page} page paused at the end of its run
 * @param {number} endUs
 */
export async function drag(page, endUs) {
  const box = await page.getByRole("slider", { name: "Timeline position" }).boundingBox();
  const end = await page.locator(".strip-now").boundingBox();
  if (box === null || end === null) throw new Error("the timeline is not there");
  const strip = { left: box.x + EDGE_PX, width: end.x - box.x - EDGE_PX };
  const moveTo = (/** @type {number} */ share) =>
    page.mouse.move(strip.left + (0.02 + 0.96 * share) * strip.width, box.y + box.height / 2);
  await moveTo(1);
  await page.mouse.down();
  const frames = page.evaluate(watchFrames, { ...strip, endUs, forMs: DRAG_MS });
  const startMs = performance.now();
  const moves = [];
  for (let ms = 0; ms < DRAG_MS; ms = performance.now() - startMs) {
    moves.push(moveTo(Math.abs(1 - (2 * ms) / DRAG_MS)));
    await new Promise((resolve) => setTimeout(resolve, MOUSE_MS));
  }
  await Promise.all(moves);
  await page.mouse.up();
  return frames;
}

/**
 * Runs in the page. A frame may show a moment far from the pointer's, so it also notes how far, in virtual seconds.
 *
 * @param {{ left: number, width: number, endUs: number, forMs: number }} options
 */
async function watchFrames({ left, width, endUs, forMs }) {
  const nowUs = () => window.mabeam?.runStore.getState().assigns.run?.nowUs ?? Number.NaN;
  let pointerUs = endUs;
  const follow = (/** @type {PointerEvent} */ { clientX }) => {
    pointerUs = (endUs * (clientX - left)) / width;
  };
  window.addEventListener("pointermove", follow, true);
  const gapsMs = [];
  const distancesS = [];
  let shown = { us: nowUs(), atMs: performance.now() };
  for (const endMs = shown.atMs + forMs; performance.now() < endMs;) {
    await new Promise(requestAnimationFrame);
    distancesS.push(Math.abs(nowUs() - pointerUs) / 1e6);
    if (nowUs() === shown.us) continue;
    gapsMs.push(performance.now() - shown.atMs);
    shown = { us: nowUs(), atMs: performance.now() };
  }
  window.removeEventListener("pointermove", follow, true);
  return { gapsMs: [...gapsMs, performance.now() - shown.atMs], distancesS };
}
