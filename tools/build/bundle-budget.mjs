// The three size budgets: the bytes requested before the first picture, those requested before the landing page's first
// live event, and each large optional part. A browser finds the files of the first two (first-visit.mjs).
//
// A size is the sum of the files, each compressed with gzip at its default level, as `npm start` does. 1 kB = 1000 bytes.

import { readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";

/**
 * @typedef {{ title: string, bytesMax: number }} Budget
 * @typedef {Budget & { bytes: number, files: { file: string, bytes: number }[] }} Download its largest file comes first
 */

/**
 * It includes the typeface, although the picture does not wait for it.
 *
 * @type {Budget}
 */
export const FIRST_PICTURE = { title: "Requested before the first picture", bytesMax: 330_000 };

/** @type {Budget} */
export const FIRST_LIVE_EVENT = { title: "Requested before the first live event", bytesMax: 850_000 };

/**
 * By the ids of `optionalParts` in chunks.mjs. Each limit is about a tenth above the part's size. When a part outgrows it,
 * raise the limit and give the reason in the commit.
 *
 * @type {Readonly<Record<string, Budget>>}
 */
const OPTIONAL_PARTS = {
  editor: { title: "Editor", bytesMax: 260_000 },
  types: { title: "Type service", bytesMax: 1_300_000 },
  sandbox: { title: "Sandbox", bytesMax: 1_300_000 },
  maths: { title: "Maths, with all its fonts", bytesMax: 380_000 },
  pdf: { title: "Cleaning PDFs", bytesMax: 265_000 },
  python: { title: "Python", bytesMax: 7_000_000 },
  elixir: { title: "Elixir for the console and the course", bytesMax: 710_000 },
  sandbox_elixir: { title: "Elixir for the sandbox", bytesMax: 750_000 },
  tree: { title: "Elixir for importing a supervision tree", bytesMax: 760_000 },
};

const LARGEST_FILES_SHOWN = 8;

/**
 * @param {Budget} budget
 * @param {string} dist absolute
 * @param {readonly string[]} paths relative to dist; a repeated one counts once, because the browser caches it
 * @returns {Download}
 */
export function measureFiles(budget, dist, paths) {
  if (paths.length === 0) throw new Error(`The budget "${budget.title}" matches no file in ${dist}.`);
  const files = [...new Set(paths)]
    .map((file) => ({ file, bytes: gzipSync(readFileSync(join(dist, file))).length }))
    .sort((a, b) => b.bytes - a.bytes);
  return { ...budget, files, bytes: files.reduce((total, { bytes }) => total + bytes, 0) };
}

/**
 * @param {string} dist absolute
 * @param {Readonly<Record<string, Budget>>} [budgets] by the id of the part
 * @returns {Download[]}
 */
export function optionalDownloads(dist, budgets = OPTIONAL_PARTS) {
  const assets = readdirSync(join(dist, "assets"), { recursive: true, encoding: "utf8" })
    .map((name) => `assets/${name.replaceAll("\\", "/")}`)
    .filter((file) => statSync(join(dist, file)).isFile());
  return Object.entries(budgets).map(([id, budget]) => {
    const files = assets.filter((file) => file.startsWith(`assets/optional.${id}.`));
    return measureFiles(budget, dist, files);
  });
}

/**
 * @param {Download} download
 * @returns {boolean}
 */
export function isWithinBudget({ bytes, bytesMax }) {
  return bytes <= bytesMax;
}

/**
 * One line with the size and its limit, followed by the largest files if the limit is exceeded.
 *
 * @param {Download} download
 * @returns {string}
 */
export function describeDownload(download) {
  const { title, bytes, bytesMax, files } = download;
  const size = `${title}: ${kilobytes(bytes)} gzip of at most ${kilobytes(bytesMax)}`;
  if (isWithinBudget(download)) return `${size}.`;
  return [
    `${size}, OVER the budget (tools/build/bundle-budget.mjs). The largest files:`,
    ...files.slice(0, LARGEST_FILES_SHOWN).map((one) => `${kilobytes(one.bytes).padStart(11)}  ${one.file}`),
  ].join("\n");
}

/** @param {number} bytes */
function kilobytes(bytes) {
  return `${(bytes / 1000).toFixed(1)} kB`;
}
