// The frame rate of the Overview and of each topic's picture, while a button's effect plays out.
import { chromium } from "playwright";
import { GALLERY } from "../../../src/catalog/gallery.ts";
import { launchArguments } from "../../browser.mjs";
import { choose, openGallery, primaryButton } from "../../generate/topics.mjs";
import { framesRow, framesWhile } from "./frames.mjs";

const ROUNDS = 3;
const FRAMES_MIN = 50;
/** The Overview is measured first. Python's button would measure the download of the interpreter. */
const TOPICS = GALLERY.flatMap(({ entries }) => entries.map(({ scenario }) => scenario.id)).filter(
  (id) => id !== "platform" && !id.startsWith("python"),
);

const OVERVIEW_ACTIONS = {
  "Overview, during a surge": "10× traffic",
  "Overview, after a change of handwriting": "Change the handwriting",
  "Overview, during a crash": "Crash the leader",
};

/**
 * @typedef {import("./main.mjs").Row} Row
 * @typedef {{ name: string, scenario: string, button?: string }} Case without `button`, the primary one is pressed
 */

/** @type {(executablePath: string, url: string) => Promise<readonly Row[]>} */
export function overviewGoals(executablePath, url) {
  const cases = Object.entries(OVERVIEW_ACTIONS).map(([name, button]) => ({
    name,
    scenario: "platform",
    button,
  }));
  return frameRates(executablePath, url, cases);
}

/** @type {(executablePath: string, url: string) => Promise<readonly Row[]>} */
export async function pictureGoals(executablePath, url) {
  const topics = await frameRates(
    executablePath,
    url,
    TOPICS.map((id) => ({ name: id, scenario: id })),
  );
  const rateOf = (/** @type {Row} */ row) => Number.parseInt(row.cells[1] ?? "", 10);
  const slowest = topics.reduce((a, b) => (rateOf(b) < rateOf(a) ? b : a));
  const [limit = "", rate] = slowest.cells;
  const summary = { name: "Slowest picture of a topic", cells: [limit, `${rate} (${slowest.name})`] };
  return [{ ...slowest, ...summary, holds: topics.every(({ holds }) => holds) }];
}

/** @type {(executablePath: string, url: string, cases: readonly Case[]) => Promise<readonly Row[]>} */
async function frameRates(executablePath, url, cases) {
  const browser = await chromium.launch({ executablePath, args: launchArguments() });
  try {
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, serviceWorkers: "block" });
    await openGallery(page, url);
    const rows = [];
    for (const { name, scenario, button } of cases) {
      await choose(page, scenario);
      await page.waitForTimeout(2_000);
      const isInMenu =
        button !== undefined && (await page.getByRole("button", { name: button }).count()) === 0;
      if (isInMenu) await page.getByRole("button", { name: "Other faults" }).click();
      await (button === undefined
        ? primaryButton(page)
        : page.getByRole(isInMenu ? "menuitem" : "button", { name: button })
      ).click();
      const rates = [];
      for (let i = 0; i < ROUNDS; i++) rates.push(await framesWhile(page, () => page.waitForTimeout(100)));
      rows.push(framesRow(name, rates, FRAMES_MIN));
    }
    return rows;
  } finally {
    await browser.close();
  }
}
