/** Checks that a paused page does no work. It counts frames, and a slow machine only makes it wait longer. */

import { expect, type Page } from "playwright/test";

/** Longer than the page ever waits before it asks for the next frame of data. */
const PAUSE_MS = 170;

/** Waits until the page has finished drawing: no frame of data, no animation frame, and no endless animation. */
export async function expectIdle(page: Page, name = "the page"): Promise<void> {
  await expect
    .poll(() => page.evaluate(countWork, PAUSE_MS), { message: `${name} is idle`, intervals: [0] })
    .toEqual({ dataFrames: 0, animationFrames: 0, animations: 0 });
}

/** Runs in the page. It waits behind each step that a loop would take: a timer, a turn of the worker, and a refresh. */
async function countWork(pauseMs: number) {
  const counts = { dataFrames: 0, animationFrames: 0 };
  const { requestAnimationFrame: request } = window;
  const { postMessage } = MessagePort.prototype;
  window.requestAnimationFrame = (callback) => {
    counts.animationFrames++;
    return request(callback);
  };
  // The page acknowledges each frame of data, also those of a chapter's figures.
  MessagePort.prototype.postMessage = function (...args: [{ ack?: number } | null, ...unknown[]]) {
    if (args[0]?.ack !== undefined) counts.dataFrames++;
    Reflect.apply(postMessage, this, args);
  };
  await new Promise((resolve) => request(() => setTimeout(resolve, pauseMs)));
  // Any request makes the worker render its views again.
  await window.mabeam?.client.journal();
  await new Promise(request);
  window.requestAnimationFrame = request;
  MessagePort.prototype.postMessage = postMessage;
  const endless = document
    .getAnimations()
    .filter((one) => one.playState === "running" && one.effect?.getTiming().iterations === Infinity);
  return { ...counts, animations: endless.length };
}
