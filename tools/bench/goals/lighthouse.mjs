// Lighthouse on one page, as a phone and as a desktop computer.
//
// Fetched by npx when it is needed: it brings two hundred packages that nobody needs who only wants to run or test the page.
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { quantileOf } from "../../../src/dev/commands/measuring/statistics.ts";
import { navigationOf } from "../../../src/web/pages/navigation-pages.ts";
import { defaultAddress, LANDING_RUN } from "../../../src/web/state/session-address.ts";
import { writeAddress } from "../../../src/web/state/url-state.ts";
import { launchArguments } from "../../browser.mjs";
import { run } from "../../project.mjs";

/** The newest that runs on Node 20. */
const LIGHTHOUSE = "lighthouse@12.8.2";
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

/**
 * The columns, in the order of the table: what of which report, its limit, and how it is written.
 *
 * @typedef {{ performance: number, accessibility: number, practices: number, paintMs: number, shift: number }} Report
 * @type {readonly { of: "phone" | "desktop", value: (report: Report) => number, isGood: (value: number) => boolean, text: (value: number) => string }[]}
 */
const COLUMNS = [
  // Performance is only reported, because it counts a running simulation as blocking.
  { of: "phone", value: ({ performance }) => performance, isGood: () => true, text: String },
  { of: "desktop", value: ({ performance }) => performance, isGood: () => true, text: String },
  {
    of: "phone",
    value: ({ accessibility }) => accessibility,
    isGood: (score) => score === 100,
    text: String,
  },
  { of: "phone", value: ({ practices }) => practices, isGood: (score) => score === 100, text: String },
  {
    of: "phone",
    value: ({ paintMs }) => paintMs,
    isGood: (ms) => ms <= 1000,
    text: (ms) => `${(ms / 1000).toFixed(2)} s`,
  },
  {
    of: "phone",
    value: ({ shift }) => shift,
    isGood: (shift) => shift <= 0.02,
    text: (shift) => shift.toFixed(3),
  },
  {
    of: "desktop",
    value: ({ shift }) => shift,
    isGood: (shift) => shift <= 0.02,
    text: (shift) => shift.toFixed(3),
  },
];

/**
 * @param {string} browser
 * @param {string} url
 * @param {Page} page
 * @returns {Promise<import("./main.mjs").Row>}
 */
export async function measurePage(browser, url, { name, hash }) {
  const reports = {
    phone: await middleReport(browser, url + hash, []),
    desktop: await middleReport(browser, url + hash, ["--preset=desktop"]),
  };
  const cells = COLUMNS.map(({ of, value, isGood, text }) => {
    const measured = value(reports[of]);
    return { isGood: isGood(measured), text: isGood(measured) ? text(measured) : `**${text(measured)}**` };
  });
  return {
    table: "Pages",
    name,
    cells: cells.map(({ text }) => text),
    holds: cells.every(({ isGood }) => isGood),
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
  const what = "--only-categories=performance,accessibility,best-practices";
  const args = [address, "--quiet", "--output=json", `--output-path=${file}`, what, flags, ...options];
  try {
    const code = await run(["npx", ["--yes", LIGHTHOUSE, ...args]], {
      env: { CHROME_PATH: browser },
      output: "stderr",
    });
    if (code !== 0) throw new Error(`${LIGHTHOUSE} ended with ${code}. The cause is printed above.`);
    const { categories, audits } = JSON.parse(readFileSync(file, "utf8"));
    const score = (/** @type {string} */ id) => Math.round(100 * categories[id].score);
    return {
      performance: score("performance"),
      accessibility: score("accessibility"),
      practices: score("best-practices"),
      paintMs: audits["first-contentful-paint"].numericValue,
      shift: audits["cumulative-layout-shift"].numericValue,
    };
  } finally {
    rmSync(folder, { recursive: true });
  }
}
