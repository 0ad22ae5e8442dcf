// Measures the downloads that have a size budget.
import { chromium } from "playwright";
import { launchArguments } from "../../../../tools/browser.mjs";
import { dist } from "../../../../tools/build/build.mjs";
import { isWithinBudget, optionalDownloads } from "../../../../tools/build/bundle-budget.mjs";
import { measureFirstLiveEvent, measureFirstPicture } from "../../../../tools/build/first-visit.mjs";

/**
 * @param {string} executablePath
 * @param {string} url
 * @returns {Promise<readonly import("./main.mjs").Row[]>}
 */
export async function sizeGoals(executablePath, url) {
  const browser = await chromium.launch({ executablePath, args: launchArguments() });
  const newPage = () => browser.newPage({ serviceWorkers: "block" });
  const kilobytes = (/** @type {number} */ bytes) => `${(bytes / 1000).toFixed(0)} kB`;
  try {
    return [
      await measureFirstPicture(await newPage(), url, dist),
      await measureFirstLiveEvent(await newPage(), url, dist),
      ...optionalDownloads(dist),
    ].map((download) => ({
      table: "Goals",
      name: download.title,
      cells: [`≤ ${kilobytes(download.bytesMax)} gzip`, kilobytes(download.bytes)],
      holds: isWithinBudget(download),
    }));
  } finally {
    await browser.close();
  }
}
