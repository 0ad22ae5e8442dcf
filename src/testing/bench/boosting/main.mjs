// `npm run bench -- boosting [speed|scaling]`: the same trees in scikit-learn, in the bare learner and through the simulated cluster,
// by processor time; then time and memory up to a million rows. The exit code is 1 when the sides do not grow the same trees.
import { execFileSync, spawnSync } from "node:child_process";
import { appendFileSync, existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { bundleForNode } from "../../../../tools/build/node-bundle.mjs";
import { root } from "../../../../tools/project.mjs";
import { printTable } from "../../commands/measuring/table.ts";

/**
 * @typedef {{ rounds: number, depth: number, learningRate: number, l2: number, minLeafRows: number }} Settings
 * @typedef {{ file: string, task: "regression" | "binary", columns: number, settings: Settings }} Table
 * @typedef {Table & { cluster?: Record<string, number>, writesSplits?: boolean }} Job
 */

const SETTINGS = { rounds: 100, depth: 6, learningRate: 0.1, l2: 1, minLeafRows: 20 };
/** As in `mabeam train`. */
const CLUSTER = { nodes: 3, agentsPerNode: 1 };
/** The reader holds out 10,000 of these for validation and 10,000 for the test, which leaves 100,000 to train on. */
const SPEED_ROWS = 120_000;
const SCALING_ROWS = [250_000, 500_000, 1_000_000];

const [part = "all", ...rest] = process.argv.slice(2);
if (!["all", "speed", "scaling"].includes(part) || rest.length > 0) {
  console.error("Usage: npm run bench -- boosting [speed|scaling]");
  process.exit(2);
}

const here = import.meta.dirname;
const folder = mkdtempSync(join(tmpdir(), "mabeam-boosting-"));

/** The Python on PATH if it has scikit-learn, or else one from conda-forge in node_modules/.cache. */
function referencePython() {
  if (spawnSync("python3", ["-c", "import sklearn"]).status === 0) return "python3";
  const prefix = join(root, "node_modules", ".cache", "scikit-learn");
  const python = join(prefix, "bin", "python");
  const create = ["create", "-y", "-q", "-p", prefix, "-c", "conda-forge", "scikit-learn"];
  if (existsSync(python) || spawnSync("micromamba", create).status === 0) return python;
  throw new Error(
    "scikit-learn was not found and could not be fetched. Put a python3 that has it, or micromamba, on PATH.",
  );
}

/**
 * Friedman's first regression problem: five uniform columns matter, and the others are noise. Every column fills all its bins.
 *
 * @param {Table} table
 * @param {number} rows
 */
function writeTable({ file, task, columns }, rows) {
  let state = 1;
  const uniform = () => {
    state = (state * 48_271) % 2_147_483_647;
    return (state % 10_000) / 10_000;
  };
  writeFileSync(file, `${Array.from({ length: columns }, (_, column) => `x${column}`).join()},y\n`);
  for (let first = 0; first < rows; first += 10_000) {
    const lines = Array.from({ length: Math.min(10_000, rows - first) }, () => {
      const values = Array.from({ length: columns }, uniform);
      const [a = 0, b = 0, c = 0, d = 0, e = 0] = values;
      const y = 10 * Math.sin(Math.PI * a * b) + 20 * (c - 0.5) ** 2 + 10 * d + 5 * e + 4 * uniform();
      return `${values.join()},${task === "regression" ? y.toFixed(3) : y > 16 ? "high" : "low"}\n`;
    });
    appendFileSync(file, lines.join(""));
  }
}

/** @type {(command: string, script: string, job: Job) => Record<string, any>} */
function measure(command, script, job) {
  const env = { ...process.env, OMP_NUM_THREADS: "1", OPENBLAS_NUM_THREADS: "1" };
  return JSON.parse(execFileSync(command, [script, JSON.stringify(job)], { env, encoding: "utf8" }));
}

/** @param {Job} job */
function measureOurs(job) {
  const side = join(folder, "bundle", "side.js");
  const bare = measure(process.execPath, side, job);
  const cluster = measure(process.execPath, side, { ...job, cluster: CLUSTER, writesSplits: false });
  if (bare["fingerprint"] !== cluster["fingerprint"])
    fail("The cluster's model differs from the bare learner's.");
  return { "bare learner": bare, cluster };
}

/** @param {string} message */
function fail(message) {
  console.error(message);
  process.exitCode = 1;
}

/** @type {(value: number, digits: number) => number} */
const rounded = (value, digits) => Number(value.toFixed(digits));

function compareSpeed() {
  const python = referencePython();
  for (const task of /** @type {const} */ (["regression", "binary"])) {
    const table = { file: join(folder, "table.csv"), task, columns: 50, settings: SETTINGS };
    writeTable(table, SPEED_ROWS);
    const ours = measureOurs({ ...table, writesSplits: true });
    const reference = measure(python, join(here, "reference.py"), table);
    const { trainingRows, leaves, score } = ours.cluster;
    if (Math.abs(leaves / reference["leaves"] - 1) > 0.05 || Math.abs(score - reference["score"]) > 0.005)
      fail("The trees differ too much from scikit-learn's for the times to be compared.");
    console.log(`${task}: ${trainingRows} rows × ${table.columns} columns, ${SETTINGS.rounds} trees`);
    printTable(
      Object.entries({ [`scikit-learn ${reference["version"]}`]: reference, ...ours }).map(([side, one]) => ({
        side,
        "CPU s": rounded(one["seconds"], 1),
        ratio: rounded(one["seconds"] / reference["seconds"], 2),
        leaves: one["leaves"],
        "test score": rounded(one["score"], 4),
      })),
    );
  }
  console.log("Goals: a ratio of at most 2 for the bare learner, and at most 4 for the cluster");
}

function measureScaling() {
  const settings = { ...SETTINGS, rounds: 20 };
  /** @type {Table} */
  const table = { file: join(folder, "table.csv"), task: "regression", columns: 10, settings };
  const results = SCALING_ROWS.flatMap((rows) => {
    writeTable(table, rows);
    return Object.entries(measureOurs(table)).map(([side, one]) => ({
      rows,
      side,
      "reading CPU s": rounded(one["readSeconds"], 1),
      "fitting CPU s": rounded(one["seconds"], 1),
      "peak MB": Math.round(one["peakMegabytes"]),
    }));
  });
  console.log(`${table.columns} columns, ${settings.rounds} trees`);
  printTable(results);
}

try {
  writeFileSync(join(folder, "package.json"), '{ "type": "module" }');
  await bundleForNode(join(folder, "bundle"), {
    entries: { side: join(here, "side.mjs") },
    sourcemap: false,
  });
  if (part !== "scaling") compareSpeed();
  if (part !== "speed") measureScaling();
} finally {
  rmSync(folder, { recursive: true, force: true });
}
