// Lighthouse on one page, as a phone and as a desktop computer.
//
// Fetched by npx when it is needed: it brings two hundred packages that nobody needs who only wants to run or test the page.
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { navigationOf } from "#dashboard/state/navigation/navigation-pages.ts";
import { defaultAddress, LANDING_RUN } from "#dashboard/state/session-address.ts";
import { writeAddress } from "#dashboard/state/url-state.ts";
import { launchArguments } from "../../../../tools/browser.mjs";
import { run } from "../../../../tools/project.mjs";
import { quantileOf } from "../../commands/measuring/statistics.ts";

const LIGHTHOUSE = "lighthouse@13.9.1";
const RUNS = 3;

/**
 * The standard pages of the landing run. The first is opened without a link, as a new visitor does.
 *
 * @typedef {{ name: string, hash: string }} Page
 * @type {readonly Page[]}
 */
export const PAGES = navigationOf(LANDING_RUN)
  .filter(({ isStandard }) => isStandard)
  .map(({ title, pageIds: [lens = "stage"] }, index) => ({
    name: title,
    hash: index === 0 ? "" : writeAddress({ ...defaultAddress([]), ...LANDING_RUN, lens }),
  }));

/** @typedef {{ performance: number, accessibility: number }} Report */

/** Performance has no goal, because Lighthouse counts a running simulation as blocking. */
const ACCESSIBILITY_MIN = 100;

/**
 * @param {string} browser
 * @param {string} url
 * @param {Page} page
 * @returns {Promise<import("./main.mjs").Row>}
 */
export async function measurePage(browser, url, { name, hash }) {
  const phone = await middleReport(browser, url + hash, []);
  const desktop = await middleReport(browser, url + hash, ["--preset=desktop"]);
  return {
    table: "Pages",
    name,
    cells: [phone.performance, desktop.performance, phone.accessibility].map(String),
    holds: phone.accessibility >= ACCESSIBILITY_MIN,
  };
}

/**
 * Returns the median of three runs by performance score, as Lighthouse advises, since other load on the machine can
 * disturb any single run.
 *
 * @param {string} browser
 * @param {string} address
 * @param {readonly string[]} options
 * @returns {Promise<Report>}
 */
async function middleReport(browser, address, options) {
  const reports = [];
  const measure = () => report(browser, address, options);
  // Now and then Chromium's trace lacks the navigation (NO_NAVSTART), and Lighthouse asks to be run again.
  for (let run = 0; run < RUNS; run++) reports.push(await measure().catch(measure));
  const middle = quantileOf(
    reports.map(({ performance }) => performance),
    0.5,
  );
  return /** @type {Report} */ (reports.find(({ performance }) => performance === middle));
}

/**
 * @param {string} browser
 * @param {string} address
 * @param {readonly string[]} options
 * @returns {Promise<Report>}
 */
async function report(browser, address, options) {
  const folder = mkdtempSync(join(tmpdir(), "mabeam-live-"));
  const file = join(folder, "report.json");
  const flags = `--chrome-flags=--headless ${launchArguments().join(" ")}`;
  const what = "--only-categories=performance,accessibility";
  const args = [address, "--quiet", "--output=json", `--output-path=${file}`, what, flags, ...options];
  try {
    const code = await run(["npx", ["--yes", LIGHTHOUSE, ...args]], {
      env: { CHROME_PATH: browser },
      output: "stderr",
    });
    if (code !== 0) throw new Error(`${LIGHTHOUSE} ended with ${code}. The cause is printed above.`);
    const { categories } = JSON.parse(readFileSync(file, "utf8"));
    const score = (/** @type {string} */ id) => Math.round(100 * categories[id].score);
    return {
      performance: score("performance"),
      accessibility: score("accessibility"),
    };
  } finally {
    rmSync(folder, { recursive: true });
  }
}
