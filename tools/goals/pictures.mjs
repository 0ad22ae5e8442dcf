// The frame rate of the Overview and of each topic's picture, while the primary button's effect plays out.
import { chromium } from "playwright";
import { GALLERY } from "../../src/catalog/gallery.ts";
import { launchArguments } from "../browser.mjs";
import { choose, openGallery, primaryButton } from "../topics.mjs";
import { framesRow, framesWhile } from "./frames.mjs";

const ROUNDS = 3;
const FRAMES_MIN = 50;
/** The Overview is measured first. Python's button would measure the download of the interpreter. */
const TOPICS = GALLERY.flatMap(({ entries }) => entries.map(({ scenario }) => scenario.id)).filter(
  (id) => id !== "platform" && !id.startsWith("python"),
);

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
      rows.push(framesRow(id === "platform" ? "Overview, during a crash" : id, rates, FRAMES_MIN));
    }
    const topics = rows.slice(1);
    const rateOf = (/** @type {import("./main.mjs").Row} */ row) => Number.parseInt(row.cells[1] ?? "", 10);
    const slowest = topics.reduce((a, b) => (rateOf(b) < rateOf(a) ? b : a));
    const [limit = "", rate] = slowest.cells;
    const summary = { name: "Slowest picture of a topic", cells: [limit, `${rate} (${slowest.name})`] };
    return [...rows.slice(0, 1), { ...slowest, ...summary, holds: topics.every(({ holds }) => holds) }];
  } finally {
    await browser.close();
  }
}
