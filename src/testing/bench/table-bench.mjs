// `npm run bench -- tables FOLDER [NAME…] [-- options of train]`: runs `mabeam train` on each NAME.train.csv and `mabeam predict` on
// NAME.test.csv (either may end in .gz), and prints the scores beside those in FOLDER/baselines.json, which holds
// `{ NAME: { target, metric, ignore, linear, boosting } }`. The exit code is 1 when a command fails.
import { spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import Papa from "papaparse";
import { mean } from "#beam/numeric/index.ts";
import { root } from "../../../tools/project.mjs";
import { markdownRow } from "../commands/measuring/table.ts";

/** @typedef {{ target: string, metric: string, ignore: string[], linear: number, boosting: number }} Baseline */

const words = process.argv.slice(2);
const cut = words.includes("--") ? words.indexOf("--") : words.length;
const [given = ".", ...names] = words.slice(0, cut);
const folder = resolve(process.env["INIT_CWD"] ?? ".", given);
const listing = join(folder, "baselines.json");
if (!existsSync(listing)) {
  console.error(
    `there is no ${listing}; usage: npm run bench -- tables FOLDER [NAME…] [-- options of train]`,
  );
  process.exit(2);
}

/** @param {readonly string[]} args */
function mabeam(...args) {
  const options = { encoding: /** @type {const} */ ("utf8"), maxBuffer: 2 ** 30 };
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    [join(root, "tools/cli.mjs"), ...args],
    options,
  );
  if (status !== 0) throw new Error(`mabeam ${args.join(" ")} failed:\n${stderr}`);
  return stdout;
}

/** @param {string} name */
function tableFile(name) {
  const plain = join(folder, `${name}.csv`);
  return existsSync(plain) ? plain : `${plain}.gz`;
}

/**
 * From the printed rows, and not by the product's own scoring.
 *
 * @param {string} csv
 * @param {Baseline} baseline
 */
function scoreOf(csv, { target, metric }) {
  const rows = /** @type {Record<string, string>[]} */ (
    Papa.parse(csv, { header: true, skipEmptyLines: true }).data
  );
  const pairs = rows.map((row) => ({ actual: row[target]?.trim(), predicted: row["prediction"] }));
  if (metric === "accuracy") return mean(pairs.map(({ actual, predicted }) => Number(actual === predicted)));
  const centre = mean(pairs.map(({ actual }) => Number(actual)));
  const error = mean(pairs.map(({ actual, predicted }) => (Number(actual) - Number(predicted)) ** 2));
  return 1 - error / mean(pairs.map(({ actual }) => (Number(actual) - centre) ** 2));
}

/**
 * @param {string} name
 * @param {{ score: number, linear: number, boosting: number }} scores
 * @param {readonly string[]} rest
 */
function printRow(name, { score, linear, boosting }, rest) {
  const figures = [score, linear, boosting, score - Math.max(linear, boosting)].map((one) => one.toFixed(4));
  console.log(markdownRow([name, ...figures, ...rest]));
}

/** @type {Record<string, Baseline>} */
const baselines = JSON.parse(readFileSync(listing, "utf8"));
const scratch = mkdtempSync(join(tmpdir(), "mabeam-tables-"));
const model = join(scratch, "model.json");
const heading = [
  "table",
  "predict",
  "linear",
  "boosting",
  "lead on the better",
  "metric",
  "model",
  "train, wall s",
];
for (const cells of [heading, heading.map(() => "---")]) console.log(markdownRow(cells));
try {
  const results = (names.length > 0 ? names : Object.keys(baselines)).map((name) => {
    const baseline = baselines[name];
    if (baseline === undefined) throw new Error(`${listing} has no table ${name}`);
    const types =
      baseline.ignore.length === 0 ? [] : ["--types", baseline.ignore.map((one) => `${one}:ignore`).join()];
    const options = [
      "--target",
      baseline.target,
      ...types,
      "--out",
      model,
      "--json",
      ...words.slice(cut + 1),
    ];
    const startedMs = performance.now();
    const trained = JSON.parse(mabeam("train", tableFile(`${name}.train`), ...options));
    const seconds = (performance.now() - startedMs) / 1_000;
    const result = {
      ...baseline,
      score: scoreOf(mabeam("predict", model, tableFile(`${name}.test`)), baseline),
    };
    printRow(name, result, [baseline.metric, trained.model, seconds.toFixed(0)]);
    return result;
  });
  const average = (/** @type {"score" | "linear" | "boosting"} */ field) =>
    mean(results.map((one) => one[field]));
  printRow("mean", { score: average("score"), linear: average("linear"), boosting: average("boosting") }, [
    "",
    "",
    "",
  ]);
} finally {
  rmSync(scratch, { recursive: true });
}
