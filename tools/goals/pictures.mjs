// The frame rate of the Overview and of each topic's picture, while the primary button's effect plays out.
import { chromium } from "playwright";
import { launchArguments } from "../browser.mjs";
import { choose, openGallery, primaryButton, TOPICS } from "../topics.mjs";
import { framesRow, framesWhile } from "./frames.mjs";

const ROUNDS = 3;
const FRAMES_MIN = 50;

/**
 * @param {string} executablePath
 * @param {string} url
 * @returns {Promise<readonly import("./main.mjs").Row[]>}
 */
export async function pictureGoals(executablePath, url) {
  const browser = await chromium.launch({ executablePath, args: launchArguments() });
  try {
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, serviceWorkers: "block" });
    await openGallery(page, url);
    const rows = [];
    for (const id of ["platform", ...TOPICS]) {
      await choose(page, id);
      await page.waitForTimeout(2_000);
      await primaryButton(page).click();
      const rates = [];
      for (let i = 0; i < ROUNDS; i++) rates.push(await framesWhile(page, () => page.waitForTimeout(100)));
      rows.push(
        framesRow(id === "platform" ? "Overview, during a crash" : `Picture of \`${id}\``, rates, FRAMES_MIN),
      );
    }
    return rows;
  } finally {
    await browser.close();
  }
}
