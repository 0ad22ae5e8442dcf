// Measures the times of a first visit.
import { chromium } from "playwright";
import { launchArguments, withoutCostlyFeatures } from "../../../../tools/browser.mjs";
import { DESKTOP_LIVE_MAX_MS, PHONE_PICTURE_MAX_MS, visit, visitByPhone } from "../compare/start.mjs";
import { timeRow } from "./time-row.mjs";

const VISITS = 5;

/**
 * @param {string} executablePath
 * @param {string} url
 * @returns {Promise<readonly import("./main.mjs").Row[]>}
 */
export async function liveGoals(executablePath, url) {
  const browser = await chromium.launch({
    executablePath,
    args: [...launchArguments(), withoutCostlyFeatures],
  });
  try {
    const [pictureMs, liveMs] = /** @type {[number[], number[]]} */ ([[], []]);
    for (let i = 0; i < VISITS; i++) {
      liveMs.push((await visit(browser, url)).liveMs);
      pictureMs.push((await visitByPhone(browser, url)).pictureMs);
    }
    return [
      timeRow("First picture, slow phone", pictureMs, PHONE_PICTURE_MAX_MS),
      timeRow("First live event, desktop", liveMs, DESKTOP_LIVE_MAX_MS),
    ];
  } finally {
    await browser.close();
  }
}
