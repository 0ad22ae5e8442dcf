// The clients' p95 at each fixed batch size. Its best values are what the other serving rows must come close to.

import { countsBetween, latencyQuantileMs } from "#scenarios/serving/read-clients.ts";
import { printTable } from "../../../commands/measuring/table.ts";
import { advance, enter, openLanding, showMs } from "../landing-run.mjs";

/** @typedef {Record<import("../landing-run.mjs").Condition, number>} ByCondition */

export const NEAR_BEST = 1.25;
const BATCH_SIZES = [1, 2, 3, 4, 5, 6, 8, 9, 10, 11, 12, 16, 24, 32];
const SEED = 42;
const SETTLING_S = 3;
/** At least 1,500 requests each. */
const MEASURED_S = /** @type {const} */ ([
  ["normal", 15],
  ["slow", 15],
  ["tenfold", 4],
]);

/** @param {{ batchSize: number, phaseS: number }} input */
export async function measureFixedSize({ batchSize, phaseS }) {
  const run = await openLanding({ seed: SEED, isTuning: false, batchSize });
  const entries = MEASURED_S.map(([condition, seconds]) => {
    enter(run, condition);
    const before = advance(run, SETTLING_S);
    const counts = countsBetween(before, advance(run, Math.min(seconds, phaseS / 2)));
    return [condition, latencyQuantileMs(counts, 0.95) ?? Number.POSITIVE_INFINITY];
  });
  return /** @type {ByCondition} */ (Object.fromEntries(entries));
}

/** @param {import("./index.mjs").Bench} bench */
export async function measureGrid({ run, phaseS }) {
  const p95s = await Promise.all(
    BATCH_SIZES.map((batchSize) => run(measureFixedSize, { batchSize, phaseS })),
  );
  const lowest = MEASURED_S.map(([condition]) => [condition, Math.min(...p95s.map((one) => one[condition]))]);
  const bestMs = /** @type {ByCondition} */ (Object.fromEntries(lowest));
  const sizes = p95s.map((p95Ms, i) => ({
    batchSize: BATCH_SIZES[i] ?? 0,
    p95Ms,
    worstRatio: Math.max(...MEASURED_S.map(([condition]) => p95Ms[condition] / bestMs[condition])),
  }));
  const bestFixed = sizes.reduce((best, one) => (one.worstRatio < best.worstRatio ? one : best)).batchSize;
  return { sizes, bestMs, bestFixed };
}

/** @type {import("./index.mjs").Row} */
export const grid = {
  id: "grid",
  title: "fixed batch sizes on the landing page",
  goal: `no size is within ${NEAR_BEST} times the best p95 at both normal and tenfold traffic.`,
  jobs: [measureFixedSize],
  async measure(bench) {
    const { sizes, bestMs, bestFixed } = await measureGrid(bench);
    /** @type {(p95Ms: ByCondition, condition: keyof ByCondition) => boolean} */
    const isNear = (p95Ms, condition) => p95Ms[condition] <= NEAR_BEST * bestMs[condition];
    /** @type {(p95Ms: ByCondition, condition: keyof ByCondition) => string} */
    const cell = (p95Ms, condition) => showMs(p95Ms[condition]) + (isNear(p95Ms, condition) ? " *" : "");
    printTable(
      sizes.map(({ batchSize, p95Ms }) => ({
        "batch size": batchSize,
        "normal, p95 ms": cell(p95Ms, "normal"),
        tenfold: cell(p95Ms, "tenfold"),
        "slow nodes": cell(p95Ms, "slow"),
      })),
    );
    console.log(`\n* within ${NEAR_BEST} times the best. Size ${bestFixed} has the lowest worst ratio.`);
    return [!sizes.some(({ p95Ms }) => isNear(p95Ms, "normal") && isNear(p95Ms, "tenfold"))];
  },
};
