// What a tab takes of memory and disk, as the browser and the file system see it. No figure is the product's own count.
import { readdirSync, statSync } from "node:fs";
import { join } from "node:path";

/** @typedef {import("playwright").Page} Page */
/** @typedef {(method: "HeapProfiler.collectGarbage" | "Runtime.getHeapUsage") => Promise<any>} Send */

/**
 * The heap and the array buffers after a forced collection, in MB: of all workers together, and of the page's own thread.
 *
 * @param {Page} page
 */
export async function liveMemory(page) {
  const main = await page.context().newCDPSession(page);
  const browser = await page.context().browser()?.newBrowserCDPSession();
  if (browser === undefined) throw new Error("the page has no browser");
  const workers = (await browser.send("Target.getTargets")).targetInfos.filter(
    ({ type }) => type === "worker",
  );
  if (workers.length === 0) throw new Error("the page has no worker");
  let workerMb = 0;
  for (const { targetId } of workers) {
    const { sessionId } = await browser.send("Target.attachToTarget", { targetId, flatten: false });
    workerMb += await collectedMb((method) => askWorker(browser, sessionId, method));
    await browser.send("Target.detachFromTarget", { sessionId });
  }
  return { workerMb, pageMb: await collectedMb((method) => main.send(method)) };
}

/** Array buffers are freed in the background, so the second collection waits for those of the first. @param {Send} send */
async function collectedMb(send) {
  await send("HeapProfiler.collectGarbage");
  await send("HeapProfiler.collectGarbage");
  const { usedSize, backingStorageSize } = await send("Runtime.getHeapUsage");
  return (usedSize + backingStorageSize) / 1e6;
}

/**
 * Playwright has no protocol session for a worker, so the request goes through the browser's.
 *
 * @param {import("playwright").CDPSession} browser
 * @param {string} sessionId
 * @param {string} method
 */
async function askWorker(browser, sessionId, method) {
  /** @type {Promise<{ result?: unknown, error?: { message: string } }>} */
  const answer = new Promise((resolve) => {
    const onMessage = (/** @type {{ message: string }} */ { message }) => {
      const parsed = JSON.parse(message);
      // The worker also sends notifications, which have no id.
      if (parsed.id === undefined) return;
      browser.off("Target.receivedMessageFromTarget", onMessage);
      resolve(parsed);
    };
    browser.on("Target.receivedMessageFromTarget", onMessage);
  });
  await browser.send("Target.sendMessageToTarget", { sessionId, message: JSON.stringify({ id: 1, method }) });
  const { result, error } = await answer;
  if (result === undefined) throw new Error(`${method} failed in the worker: ${error?.message}`);
  return result;
}

/**
 * Samples the size of the origin's files in the profile once a second.
 *
 * @param {string} profile
 * @returns {() => number} stops, and gives the largest size in MB
 */
export function watchDisk(profile) {
  const folder = join(profile, "Default", "File System");
  let peakBytes = 0;
  const sample = () => {
    peakBytes = Math.max(peakBytes, bytesUnder(folder));
  };
  const timer = setInterval(sample, 1_000).unref();
  return () => {
    clearInterval(timer);
    sample();
    return peakBytes / 1e6;
  };
}

/** A file may be removed meanwhile. @type {(path: string) => number} */
function bytesUnder(path) {
  const found = statSync(path, { throwIfNoEntry: false });
  if (!found?.isDirectory()) return found?.size ?? 0;
  return readdirSync(path).reduce((sum, name) => sum + bytesUnder(join(path, name)), 0);
}

/**
 * The MB that the workers write to the origin's files in so much wall time.
 *
 * @param {Page} page
 * @param {number} forMs
 */
export async function writtenMb(page, forMs) {
  const counts = await Promise.all(page.workers().map((worker) => worker.evaluate(countWrites, forMs)));
  return counts.reduce((sum, bytes) => sum + bytes, 0) / 1e6;
}

/** Runs in a worker. @param {number} forMs */
async function countWrites(forMs) {
  const { prototype } = FileSystemSyncAccessHandle;
  const { write } = prototype;
  let bytes = 0;
  prototype.write = function (...args) {
    const written = write.apply(this, args);
    bytes += written;
    return written;
  };
  await new Promise((resolve) => setTimeout(resolve, forMs));
  prototype.write = write;
  return bytes;
}
