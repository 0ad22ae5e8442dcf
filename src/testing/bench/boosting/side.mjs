// One measurement of `npm run bench -- boosting`, in a process of its own: the bare learner or the simulated cluster.
// It is bundled with the sources, takes its job as JSON, and prints one line of JSON.
import { createHash } from "node:crypto";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { readResources } from "#api/node/resources.ts";
import { openPlan, planOf } from "#cli/run-plan.ts";
import { DEFAULT_HYPERPARAMETERS, fitBoosting, LEAF, predictBoostedRows } from "#ml/boosting/index.ts";
import { readTask } from "#scenarios/boosting/model/task.ts";
import { readBoosting, readPhase } from "#scenarios/boosting/readings.ts";
import { loadSimd } from "#worker/load-simd.ts";

/** @typedef {import("#ml/boosting/index.ts").BoostedModel} BoostedModel */

const SLICE_US = 100_000;

/** @type {import("./main.mjs").Job} */
const job = JSON.parse(process.argv[2] ?? "");
const { rounds, depth, learningRate, l2, minLeafRows } = job.settings;
const fixed = { minLeafRows, patience: 0, minGain: 0, columnShare: 1, rowShare: 1 };
const parameters = {
  ...fixed,
  ...{ boostingRounds: rounds, treeDepth: depth, treeLearningRate: learningRate, treeL2: l2 },
  ...{ tuningTrials: 0, refit: false, ...job.cluster },
};

/**
 * @template Value
 * @param {import("#beam/base/index.ts").Result<Value>} result
 */
function orThrow(result) {
  if (!result.ok) throw new Error(result.error);
  return result.value;
}

/** The processor time of all threads, the compiler's and the garbage collector's included. */
function processorSeconds() {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}

/** On Linux `maxRSS` starts at the parent's peak, so the process's own is read instead. */
function peakKilobytes() {
  const status = existsSync("/proc/self/status") ? readFileSync("/proc/self/status", "utf8") : "";
  return Number(/VmHWM:\s*(\d+)/.exec(status)?.[1] ?? process.resourceUsage().maxRSS);
}

await loadSimd();
const beforeReading = processorSeconds();
const set = Object.entries(parameters).map((pair) => pair.join("="));
const values = new Map(Object.entries({ data: job.file, target: "y", set: set.join() }));
const plan = orThrow(await planOf({ positional: ["boosting"], values, flags: new Set() }));
const task = orThrow(readTask(plan.parameters, readResources(plan.scenario, plan.parameters)));
const { frame, train, test } = task;

/** @returns {BoostedModel} */
function fitOnCluster() {
  // The invariants are checked, as in `mabeam train`.
  const run = openPlan(plan, { checks: true, isLean: true });
  for (let atUs = SLICE_US; readPhase(run.world.nodes) !== "done"; atUs += SLICE_US) {
    if (run.stopped || atUs > 3_600e6) throw new Error("the cluster did not finish its training");
    run.advance(atUs, Number.POSITIVE_INFINITY);
  }
  return /** @type {BoostedModel} */ (readBoosting(run.world.nodes)?.model);
}

/**
 * R² or accuracy on the test rows.
 *
 * @param {BoostedModel} model
 */
function scoreOf(model) {
  const predicted = predictBoostedRows(model, frame, test);
  const y = Array.from(test, (row) => Number(frame.y[row]));
  /** @type {(term: (value: number, at: number) => number) => number} */
  const meanOf = (term) => y.reduce((sum, value, at) => sum + term(value, at), 0) / y.length;
  if (job.task === "binary") return meanOf((label, at) => Number(Number(predicted[2 * at + label]) > 0.5));
  const mean = meanOf((value) => value);
  return (
    1 - meanOf((value, at) => (value - Number(predicted[at])) ** 2) / meanOf((value) => (value - mean) ** 2)
  );
}

/** Row by row as doubles, with the target last, so that scikit-learn gets exactly the same rows. */
function writeSplits() {
  const columns = [...frame.columns.map((column) => column.values), frame.y];
  for (const [name, rows] of Object.entries({ train, test })) {
    const table = new Float64Array(rows.length * columns.length);
    for (const [column, cells] of columns.entries())
      for (let at = 0; at < rows.length; at++)
        table[at * columns.length + column] = Number(cells[Number(rows[at])]);
    writeFileSync(`${job.file}.${name}`, table);
  }
}

const start = processorSeconds();
const model =
  job.cluster === undefined
    ? fitBoosting(frame, train, new Uint32Array(0), { ...DEFAULT_HYPERPARAMETERS, ...fixed, ...job.settings })
    : fitOnCluster();
const result = {
  seconds: processorSeconds() - start,
  readSeconds: start - beforeReading,
  peakMegabytes: peakKilobytes() / 1_000,
  trainingRows: train.length,
  leaves: model.trees.flatMap((tree) => tree.column).filter((column) => column === LEAF).length,
  score: scoreOf(model),
  fingerprint: createHash("sha256").update(JSON.stringify(model)).digest("hex"),
};
if (job.writesSplits) writeSplits();
console.log(JSON.stringify(result));
